package dchat.client.tui.update;

/**
 * What may happen in a {@link Simulation}. Each seed uses a random subset (swarm testing), because
 * frequent actions hide the effects of rare ones: a reconnect, for example, repairs wrong counts.
 */
enum Ingredient {
  LISTS,
  COMMANDS,
  KEYS,
  WRITING,
  UPLOADS,
  PICKING,
  RESIZING,
  ABSENCE,
  FOCUS_REPORTS,
  COVERS,
  OTHER_DEVICE,
  REJOINING,
  SETTINGS,
  REMINDERS,
  ROOM_CHANGES,
  BURSTS,
  THREADS,
  EDITS,
  DELETIONS,
  FAILURES,
  REJECTIONS,
  RECONNECTS,
  RESTARTS,
  LIMITS
}
