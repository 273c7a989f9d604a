/**
 * The node's process: starts and stops all other parts. Start with {@code Main}, then {@code Node}
 * and {@code NodeParts}.
 *
 * <p>Some classes can't leave this package: scripts name {@code Main} and {@code TrainingRun},
 * configuration files name {@code RepeatedLineFilter} and {@code TicklessScheduler}, and other
 * nodes receive the class names of {@code PeerDiscovery}'s messages.
 */
package dchat.node;
