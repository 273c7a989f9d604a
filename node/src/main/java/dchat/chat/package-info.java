/**
 * The replicated chat: applies committed commands to SQL tables. Every replica must come to the
 * same result, so no rule uses a clock, a random number or the configuration.
 *
 * <p>Start with {@code ChatStateMachine}. {@code Rules} passes each command to the rules of its
 * feature, and {@code CommandBatch} holds what they share. Each feature has a package with its
 * rules, tables and queries. Only rules write.
 */
package dchat.chat;
