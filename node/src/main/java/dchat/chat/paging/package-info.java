/**
 * Pages: mentions of a group that repeat in their thread until somebody takes them.
 *
 * <p>To <em>call</em> somebody is to notify them of a page. Each repetition is a <em>round</em>. To
 * <em>take</em> a page is to acknowledge it, and a <em>notice</em> is the reply that says how it
 * ended. A page <em>escalates</em> when it also calls its groups' <em>second groups</em>. A
 * <em>program</em> is a webhook or a bot, and <em>news</em> is a message that is more than a repeat
 * of what its thread has reported.
 */
package dchat.chat.paging;
