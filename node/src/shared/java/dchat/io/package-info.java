/**
 * Writes files so that they survive a crash or a power cut, reads byte-order marks, and finds the
 * JVM's startup cache.
 */
package dchat.io;
