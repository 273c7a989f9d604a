package dchat.client.api.cluster;

import dchat.client.api.Call;
import dchat.client.api.common.Reply;
import dchat.client.api.transport.Json;
import dchat.client.api.transport.StateRequest;
import java.util.List;

/** Calls about the cluster that change neither its members nor its leader. */
public final class ClusterCalls {
  private ClusterCalls() {}

  /** Reads the leader's view of the cluster, or that of any node while there is no leader. */
  public static Call<Reply> status() {
    return Call.of("GET", "/v1/cluster");
  }

  /** Reads one node's view, with those of the other members in {@code others}. */
  public static Call<Reply> statusWithOthers() {
    return Call.of("GET", StateRequest.WITH_OTHERS);
  }

  /** Reads what owners are warned of. */
  public static Call<Health> health() {
    return Call.get("/v1/cluster/health", Health.class);
  }

  /** Tells the cluster that a complete backup was stored. */
  public static Call<Reply> backupStored() {
    return Call.of("POST", "/v1/cluster/backup/stored");
  }

  /**
   * Reports the backups in a folder. The answer has a {@code warning} if it has lost all others.
   */
  public static Call<Reply> backupFolder(
      String machine, String folder, List<Long> backups, boolean isNew) {
    var body = Json.object().put("machine", machine).put("folder", folder).put("newFolder", isNew);
    backups.forEach(body.putArray("backups")::add);
    return Call.of("POST", backupStored().path(), body);
  }

  /** Reports damage in a backup folder, or its end if empty. */
  public static Call<Reply> backupDamage(String incident, String damage) {
    return Call.of(
        "POST",
        backupStored().path(),
        Json.object().put("incident", incident).put("damage", damage));
  }
}
