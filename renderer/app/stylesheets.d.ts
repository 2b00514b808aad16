/** A stylesheet, which the bundler adds to the page's. */
declare module '*.css';
