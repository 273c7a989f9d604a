/**
 * What owners have been warned of. {@link dchat.chat.health.OwnerWarningRules} writes to each of
 * them once per matter; {@code dchat.health} finds the matters.
 */
package dchat.chat.health;
