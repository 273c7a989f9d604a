package dchat.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Provokes each problem of a backup folder, follows the advice, and succeeds. */
@Tag("gate")
class BackupAdviceTest extends BackupNights {
  private void nights(int count) throws IOException {
    for (int night = 0; night < count; night++) {
      succeed(9);
      replaceFile();
    }
  }

  private void leaveFree(long bytes) {
    share.capacity = (share.used() + bytes) * 20 / 19;
  }

  private void refuse(int keep, String advice) throws IOException {
    List<Path> before = backups();
    assertThat(backUp(keep)).as(output).isOne();
    assertThat(output).contains(advice);
    assertThat(backups()).isEqualTo(before);
  }

  @Test
  void a_first_backup_that_does_not_fit_writes_nothing_until_the_disk_is_enlarged()
      throws Exception {
    leaveFree(90_000);
    refuse(1, "Enlarge the disk");
    assertThat(output).doesNotContain("--keep");
    assertThat(share.written).isZero();
    leaveFree(130_000);
    succeed(1);
  }

  @Test
  void keeping_fewer_makes_room_at_once_and_deletes_nothing_unless_that_is_enough()
      throws Exception {
    nights(4);
    replaceFile();
    leaveFree(0);
    refuse(3, "lower the --keep options");
    succeed(1);
    assertThat(backups()).singleElement().matches(this::isRestorable);
  }

  @Test
  void deleting_the_backups_from_before_a_restore_makes_room_at_once() throws Exception {
    nights(2);
    restoreChat();
    leaveFree(0);
    refuse(1, "delete these");
    deleteAsAdvised();
    succeed(1);
  }

  @Test
  void a_chat_that_has_shrunk_is_not_refused_for_its_former_size() throws Exception {
    isIncremental = false;
    succeed(9);
    chat = chat.with(1, 0).with(2, 0).with(3, 0);
    leaveFree(40_000);
    succeed(9);
  }

  @Test
  void incremental_backups_end_the_warning_about_full_ones() throws Exception {
    isIncremental = false;
    leaveFree(280_000);
    succeed(1);
    assertThat(output).contains("add --incremental");
    isIncremental = true;
    succeed(1);
    assertThat(output).doesNotContain("warning");
  }

  @Test
  void a_refusal_frees_the_leftovers_of_earlier_runs() throws Exception {
    succeed(1);
    Files.delete(backups().getFirst());
    chat = chat.with(99, 30);
    leaveFree(0);
    refuse(1, "Enlarge the disk");
    assertThat(files(STORED)).isEmpty();
  }

  @Test
  void a_full_disk_loses_expired_backups_only_if_the_last_verified_one_is_intact()
      throws Exception {
    isIncremental = false;
    nights(2);
    Path verified = backups().getLast();
    cluster.setBackupVerified(false);
    nights(1);
    leaveFree(30_000);
    refuse(1, "Enlarge the disk");
    cluster.setBackupVerified(true);
    byte[] intact = Files.readAllBytes(verified);
    corrupt(verified);
    refuse(1, "can't be restored");
    refuse(1, "can't be restored");
    Files.write(verified, intact);
    succeed(1);
  }

  @Test
  void one_bad_file_in_the_sample_reveals_all() throws Exception {
    succeed(1);
    List<Path> stored = files(STORED);
    for (Path file : stored) {
      corrupt(file);
    }
    Set<Integer> found = new HashSet<>();
    for (int day = 0; day < 29; day++) {
      found.add(new FolderDamage(folder, LocalDate.ofEpochDay(day)).files().size());
      FolderDamage.endIncident(folder, FolderDamage.incident(folder).orElse(""));
    }
    assertThat(found).containsOnly(0, stored.size());
  }

  @Test
  void a_single_damaged_file_is_found_within_29_days() throws Exception {
    succeed(1);
    corrupt(files(STORED).getLast());
    for (int day = 0; day < 29; day++) {
      new FolderDamage(folder, LocalDate.ofEpochDay(day));
    }
    assertThat(FolderDamage.incident(folder)).isPresent();
  }

  @Test
  void repaired_damage_is_reported_until_it_stops() throws Exception {
    succeed(1);
    for (int night = 0; night < 2; night++) {
      Files.delete(files(STORED).getFirst());
      succeed(1);
      assertThat(backups()).hasSize(1).allMatch(this::isRestorable);
      assertThat(reported()).contains("have been replaced");
    }
    succeed(1);
    assertThat(reported()).contains("\"damage\":\"\"");
    succeed(1);
    assertThat(reported()).isEmpty();
  }

  @Test
  void a_file_from_another_copy_repairs_a_backup() throws Exception {
    nights(2);
    Path erased = files(STORED).getFirst();
    byte[] copy = Files.readAllBytes(erased);
    corrupt(erased);
    assertThat(run("--check=" + folder)).isOne();
    assertThat(output).contains("Get them from another copy");
    succeed(9);
    assertThat(reported()).contains("can't be restored");
    Files.write(erased, copy);
    assertThat(run("--check=" + folder)).isZero();
    succeed(9);
    assertThat(output).doesNotContain("warning");
  }

  @Test
  void deleting_a_broken_backup_ends_the_warning() throws Exception {
    nights(2);
    Files.delete(files(STORED).getFirst());
    succeed(9);
    assertThat(reported()).contains("can't be restored");
    Files.delete(backups().getFirst());
    succeed(9);
    assertThat(reported()).contains("\"damage\":\"\"");
  }

  @Test
  void a_check_that_the_previous_release_has_requested_is_made_even_on_a_tight_disk()
      throws Exception {
    succeed(1);
    for (Path file : files(STORED)) {
      corrupt(file);
    }
    Files.createFile(folder.resolve("dchat-files/first/check-all"));
    leaveFree(30_000);
    succeed(9);
    assertThat(backups()).allMatch(this::isRestorable);
    assertThat(files("check-all")).isEmpty();
  }

  @Test
  void files_of_another_user_are_not_called_damaged() throws Exception {
    succeed(1);
    share.foreign.addAll(List.of(files(STORED).getFirst(), folder.resolve(".lock")));
    assertThat(run("--check=" + folder)).isOne();
    assertThat(output).contains("permission denied", "chown").doesNotContain("damaged");
    refuse(1, "chown");
    share.foreign.clear();
    assertThat(run("--check=" + folder)).isZero();
    succeed(1);
  }

  @Test
  void a_backup_in_a_subfolder_keeps_its_files_but_one_in_a_recycle_bin_does_not()
      throws Exception {
    for (String name : List.of("#recycle", "keep")) {
      nights(1);
      Files.move(
          files("chat-.*").getFirst(),
          Files.createDirectory(folder.resolve(name)).resolve("old.incremental"));
    }
    Files.writeString(folder.resolve("postgres.backup"), "PGDMP");
    succeed(1);
    for (Path marker : files(".*unused")) {
      Files.setLastModifiedTime(marker, FileTime.fromMillis(1_000));
    }
    succeed(1);
    assertThat(output).contains("no backup needs: 1").doesNotContain("warning");
    assertThat(isRestorable(folder.resolve("keep/old.incremental"))).isTrue();
  }

  private Path keepOne() throws IOException {
    nights(1);
    return Files.move(
        backups().getFirst(),
        Files.createDirectory(folder.resolve("keep")).resolve("old.incremental"));
  }

  @Test
  void a_file_on_a_failing_disk_can_be_skipped() throws Exception {
    succeed(1);
    share.failing.add(files(STORED).getFirst());
    assertThat(run("--check=" + folder)).isOne();
    assertThat(output).contains("--skip-damaged-files").doesNotContain("chown");
  }

  @Test
  void a_subfolder_with_its_own_store_does_not_borrow_unprotected_files() throws Exception {
    Path kept = keepOne();
    Files.createDirectories(folder.resolve("keep/dchat-files/other"));
    assertThat(run("--check=" + kept)).isOne();
  }

  @Test
  void an_unreadable_subfolder_stops_the_sweep_unless_it_is_lost_and_found() throws Exception {
    share.foreign.add(keepOne().getParent());
    succeed(1);
    assertThat(output).contains("can't be deleted");
    share.foreign.clear();
    share.foreign.add(Files.createDirectory(folder.resolve("lost+found")));
    succeed(1);
    assertThat(output).doesNotContain("warning");
  }

  @Test
  void a_check_includes_subfolders() throws Exception {
    Path kept = keepOne();
    succeed(1);
    corrupt(kept);
    assertThat(run("--check=" + folder)).isOne();
  }

  @Test
  void a_damaged_file_that_no_backup_needs_does_not_stop_rotation() throws Exception {
    nights(1);
    succeed(1);
    Files.write(files(STORED).getFirst(), new byte[1]);
    succeed(1);
    assertThat(backups()).hasSize(1);
  }

  @Test
  void an_intact_backup_stays_while_a_kept_one_is_broken() throws Exception {
    isIncremental = false;
    nights(3);
    List<Path> old = backups();
    corrupt(old.getLast());
    run("--check=" + folder);
    succeed(2);
    assertThat(backups()).contains(old.get(1)).hasSize(3);
    succeed(2);
    assertThat(backups()).hasSize(2).allMatch(this::isRestorable);
  }

  @Test
  void a_backup_of_another_user_is_not_called_broken() throws Exception {
    succeed(9);
    share.foreign.addAll(backups());
    succeed(9);
    assertThat(reported()).contains("chown").doesNotContain("can't be restored");
    share.foreign.clear();
    succeed(9);
    assertThat(output).doesNotContain("warning");
  }

  @Test
  void a_backup_may_use_the_reserve() throws Exception {
    share.capacity = 120_000;
    refuse(9, "--reserve");
    reserve = 0;
    succeed(9);
  }

  @Test
  void old_backups_are_read_only_after_the_download() throws Exception {
    isIncremental = false;
    succeed(9);
    corrupt(backups().getFirst());
    run("--check=" + folder);
    int foundEarly = 0;
    for (int day = 0; day < 29; day++) {
      var damage = new FolderDamage(folder, LocalDate.ofEpochDay(day));
      foundEarly += damage.files().size();
      assertThat(damage.summary()).contains("can't be restored");
    }
    assertThat(foundEarly).as("only as part of the sample").isOne();
  }

  @Test
  void in_a_folder_of_0_6_0_an_intact_newest_backup_counts_as_verified() throws Exception {
    isIncremental = false;
    nights(3);
    Files.write(folder.resolve(".lock"), new byte[0]);
    Path newest = backups().getLast();
    byte[] intact = Files.readAllBytes(newest);
    isIncremental = true;
    leaveFree(0);
    corrupt(newest);
    refuse(1, "gone or broken");
    Files.write(newest, intact);
    succeed(1);
    assertThat(output).contains("expired backups are deleted first");
    assertThat(backups()).singleElement().matches(this::isRestorable);
  }

  @Test
  void without_the_last_verified_backup_deleting_by_hand_makes_room() throws Exception {
    isIncremental = false;
    nights(3);
    Files.delete(backups().getLast());
    leaveFree(30_000);
    refuse(1, "by hand");
    Files.delete(backups().getFirst());
    succeed(1);
  }

  @Test
  void a_broken_dry_run_keeps_the_files_of_a_killed_run() throws Exception {
    succeed(1);
    Files.delete(backups().getFirst());
    leaveFree(30_000);
    breaksOff = true;
    assertThat(backUp(1)).isNotZero();
    assertThat(output).contains("measuring");
    assertThat(files(STORED)).hasSize(4);
  }
}
