/** Writes files so that they survive a crash or a power cut, and reads byte-order marks. */
package dchat.io;
