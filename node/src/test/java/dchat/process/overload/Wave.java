package dchat.process.overload;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The clients that arrive together, in their order.
 *
 * @param counts the number of clients of each activity
 */
record Wave(Map<Activity, Integer> counts, List<Client> clients) {
  /** The address of activities whose clients all come from one office. */
  static final int CROWDED_ADDRESS = 60;

  private static final int MAX_FACTOR = 10;

  /**
   * A little more than {@code max-connections}. Further clients would cost minutes, and only be
   * refused.
   */
  private static final int MAX_CROWD = 4500;

  private static final int MAX_OTHERS = 800;
  private static final int ADDRESSES = 58;

  /**
   * @param from the last number of its loopback address
   * @param patient whether it finishes its transfer when the load ends. The others hang up
   */
  record Client(Activity activity, double arrival, int from, boolean tls13, boolean patient) {}

  /** Deals all activities to this many waves, and adds a crowd to each. */
  static List<Wave> plan(Random random, int waves, int heapMib) {
    List<Activity> all =
        new ArrayList<>(Stream.of(Activity.values()).filter(one -> !one.isCrowd()).toList());
    Collections.shuffle(all, random);
    int firstCrowd = random.nextInt(2);
    int heaviest = random.nextInt(waves);
    List<Wave> plan = new ArrayList<>();
    for (int i = 0; i < waves; i++) {
      List<Activity> mix =
          new ArrayList<>(all.subList(i * all.size() / waves, (i + 1) * all.size() / waves));
      mix.add((firstCrowd + i) % 2 == 0 ? Activity.STREAM : Activity.IDLE);
      int factor = i == heaviest ? MAX_FACTOR : random.nextInt(2, MAX_FACTOR + 1);
      plan.add(of(random, mix, factor, heapMib));
    }
    return plan;
  }

  /** Returns a wave whose clients together need {@code factor} times what fits. */
  private static Wave of(Random random, List<Activity> mix, int factor, int heapMib) {
    double[] weights = random.doubles(mix.size(), 1, 3).toArray();
    double sum = Arrays.stream(weights).sum();
    Map<Activity, Integer> counts = new EnumMap<>(Activity.class);
    List<Client> clients = new ArrayList<>();
    for (int i = 0; i < mix.size(); i++) {
      Activity activity = mix.get(i);
      int wanted = (int) Math.ceil(activity.fitting(heapMib) * factor * weights[i] / sum);
      int count = Math.min(wanted, activity.isCrowd() ? MAX_CROWD : MAX_OTHERS);
      counts.put(activity, count);
      // A crowd tends to come last. Otherwise the node would refuse all expensive clients unseen.
      double begin = random.nextDouble() + (activity.isCrowd() ? 0.7 : 0);
      double length = random.nextDouble(0.01, 0.7);
      boolean oneAddress = random.nextInt(6) == 0;
      for (int n = 0; n < count; n++) {
        clients.add(
            new Client(
                activity,
                begin + random.nextDouble(length),
                oneAddress ? CROWDED_ADDRESS : 2 + n % ADDRESSES,
                random.nextInt(25) == 0,
                n < 2 || random.nextInt(30) == 0));
      }
    }
    clients.sort(Comparator.comparingDouble(Client::arrival));
    return new Wave(counts, clients);
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
