/** Line icons on a grid of 24 by 24. They are decoration: a text always says the same. */
import {html} from './preact.js';

const CIRCLE = 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18z';

const PATHS = {
    good: `${CIRCLE}M8 12.5l2.7 2.7L16 9.5`,
    warning: 'M12 4 2.8 20h18.4zM12 10v4.5M12 17.2v.1',
    bad: `${CIRCLE}M9 9l6 6M15 9l-6 6`,
    unknown: `${CIRCLE}M9.5 9.5a2.5 2.5 0 1 1 3.7 2.2c-.8.5-1.2 1-1.2 1.8M12 16.7v.1`,
    overview: 'M4 4h7v9H4zM15 4h5v5h-5zM15 13h5v7h-5zM4 17h7v3H4z',
    charts: 'M4 4v16h16M8 15l4-5 3 3 5-6',
    members: 'M4 4h16v6H4zM4 14h16v6H4zM7.5 7h.1M7.5 17h.1',
    storage: 'M5 6c0-4 14-4 14 0s-14 4-14 0v12c0 4 14 4 14 0V6M5 12c0 4 14 4 14 0',
    backups: 'M3 5h18v4H3zM5 9v11h14V9M10 13h4',
    keys: 'M8 11a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9zM11.3 12.3 20 4M16.5 7.5l3 3',
    history: 'M4 12a8 8 0 1 0 2.6-5.9L4 8.5M4 4v4.5h4.5M12 8v4.5l3 1.5',
    watch: 'M2.5 12C7 3.5 17 3.5 21.5 12 17 20.5 7 20.5 2.5 12zM12 9.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5z',
    locks: 'M5 11h14v9H5zM8 11V8a4 4 0 0 1 8 0v3',
    services: 'M9 3h6v5H9zM3 16h6v5H3zM15 16h6v5h-6zM12 8v4M6 16v-4h12v4',
    leases: 'M12 6a7.5 7.5 0 1 0 0 15 7.5 7.5 0 0 0 0-15zM12 10v4M9.5 2.5h5',
    access: 'M12 3 5 6v6c0 4.5 3 7.5 7 9 4-1.5 7-4.5 7-9V6z',
    audit: 'M6 3h12v18H6zM9.5 8h5M9.5 12h5M9.5 16h3',
    leader: 'M4 18 3 7l5.5 4L12 5l3.5 6L21 7l-1 11z',
    directory: 'M3 6h6l2 2.5h10V19H3z',
    file: 'M6 3h8l4 4v14H6zM14 3v4h4',
    chevron: 'M9.5 6l6 6-6 6',
    menu: 'M4 7h16M4 12h16M4 17h16',
    plus: 'M12 5v14M5 12h14',
    trash: 'M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13',
    started: 'M8 5v14l11-7z',
};

export function Icon({name}) {
    return html`<svg class="icon ${name}" viewBox="0 0 24 24" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
}
