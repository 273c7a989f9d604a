/**
 * The replicated chat: applies committed commands to SQL tables. Every replica must come to the
 * same result, so nothing here uses a clock, a random number or the configuration.
 *
 * <p>Start with {@link dchat.chat.ChatStateMachine}. {@link dchat.chat.Rules} passes each command
 * to its rule, for example in {@link dchat.chat.PostingRules}. Only rules may write to the tables,
 * and {@link dchat.chat.CommandBatch} holds what they share.
 */
package dchat.chat;
