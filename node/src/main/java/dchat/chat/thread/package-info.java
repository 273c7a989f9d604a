/** Threads: replies below a root message, their summaries, and who follows them. */
package dchat.chat.thread;
