/** A stylesheet, which the bundler adds to the page's CSS. */
declare module '*.css';
