/** The devices that get push notifications. {@code dchat.push} sends them. */
package dchat.chat.push;
