/** Parses durations, and creates ids that begin with the time. */
package dchat.time;
