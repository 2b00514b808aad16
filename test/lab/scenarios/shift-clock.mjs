// Preloaded with `node --import`. Sets the process's clock ahead by LAB_CLOCK_AHEAD_MS, by default one hour.
const ahead = Number(process.env.LAB_CLOCK_AHEAD_MS ?? 3_600_000);
const Real = Date;
const now = Real.now.bind(Real);

globalThis.Date = class extends Real {
  constructor(...args) {
    super(...(args.length === 0 ? [now() + ahead] : args));
  }
  static now() {
    return now() + ahead;
  }
};
