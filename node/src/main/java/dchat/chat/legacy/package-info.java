/**
 * What earlier versions did differently, one class per version. Replicas apply these rules until
 * every node is upgraded, and when they replay an old log. So they must never change.
 */
package dchat.chat.legacy;
