/** Writes files so that they survive a crash or a power cut. */
package dchat.io;
