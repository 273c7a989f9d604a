/** Random choices that depend only on a seed. */
export class Dice {
  used = {};

  /** @param {number} share of the named actions that it uses */
  constructor(seed, share = 1) {
    this.share = share;
    this.state = Math.imul(seed, 0x9e3779b1);
  }

  /** Returns a number from 0 up to 1, by Mulberry32. */
  next = () => {
    this.state = (this.state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.state ^ (this.state >>> 15), this.state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };

  below = (limit) => Math.floor(this.next() * limit);
  chance = (probability) => this.next() < probability;
  pick = (values) => values[this.below(values.length)];

  /**
   * Returns whether this seed has a kind of action. Each has only some (swarm testing), because frequent actions hide
   * the effects of rare ones: a reload, for example, repairs wrong counts.
   */
  uses = (name) => (this.used[name] ??= this.chance(this.share));

  /** Picks a value from lists of a weight, a value, and perhaps a name for `uses`. */
  weighted(choices) {
    const used = choices.filter(([, , name]) => !name || this.uses(name));
    let rest = this.next() * used.reduce((sum, [weight]) => sum + weight, 0);
    return used.find(([weight]) => (rest -= weight) < 0)[1];
  }
}

/** Returns the seeds of ranges such as "1-5000" or "17,21-200". */
export function seedsIn(ranges) {
  return ranges.split(',').flatMap((range) => {
    const [first, last = first] = range.split('-').map(Number);
    if (!(first <= last)) throw new Error(`not a range of seeds: ${range}`);
    return Array.from({ length: last - first + 1 }, (_, at) => first + at);
  });
}
