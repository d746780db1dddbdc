import js from '@eslint/js';
import globals from 'globals';

const CONSOLE = ['server/*/src/main/resources/**'];

export default [
    js.configs.recommended,
    {files: CONSOLE.map(directory => `${directory}/*.js`), languageOptions: {globals: globals.browser}},
    {ignores: CONSOLE, languageOptions: {globals: globals.node}},
];
