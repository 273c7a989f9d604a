/** Pages: mentions of a group that repeat in their thread until somebody takes them. */
package dchat.chat.paging;
