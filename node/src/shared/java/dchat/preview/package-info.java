/** Chooses the part of a message that a notification shows. */
package dchat.preview;
