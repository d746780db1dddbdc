// The member serves this module from a jar. Declare the console's other libraries in the same way.
export {html} from 'htm/preact';
export {Component, createContext, h, render} from 'preact';
export * from 'preact/hooks';
