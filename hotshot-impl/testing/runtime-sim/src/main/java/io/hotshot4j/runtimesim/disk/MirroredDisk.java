package io.hotshot4j.runtimesim.disk;

import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.storage.internal.Disk;
import io.hotshot4j.storage.internal.LocalDisk;
import io.hotshot4j.storage.internal.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A simulated disk whose changes also go to a real directory, where tools can read them. The
 * directory is never synced. Whatever it holds when it is opened counts as durable.
 */
public final class MirroredDisk implements Disk {
  private final Path directory;
  private final LocalDisk real;
  private final Platter platter;
  private final SimDisk simulated;
  private final Set<StorageFile> files = new LinkedHashSet<>();

  /** Opens and locks a directory. */
  public MirroredDisk(Path directory, DiskFaults faults) throws IOException {
    this.directory = directory;
    real = LocalDisk.open(directory);
    Map<String, byte[]> contents = new TreeMap<>();
    for (String name : real.list()) {
      contents.put(name, Files.readAllBytes(directory.resolve(name)));
    }
    platter = Platter.of(contents);
    simulated = new SimDisk(platter, faults);
  }

  /** Closes the disk, and leaves only what survives a loss of power in the directory. */
  public void cutPower(Dice dice) throws IOException {
    close();
    for (String name : real.list()) {
      real.delete(name);
    }
    Platter.Loss loss = dice.pick(List.of(Platter.Loss.values()));
    for (var file : platter.survivors(loss, dice.chance(0.5), dice).entrySet()) {
      Files.write(directory.resolve(file.getKey()), file.getValue());
    }
  }

  @Override
  public List<String> list() throws IOException {
    return (simulated.isClosed() ? real : simulated).list();
  }

  @Override
  public StorageFile create(String name) throws IOException {
    return new MirroredFile(simulated.create(name), real.create(name));
  }

  @Override
  public StorageFile open(String name) throws IOException {
    return new MirroredFile(simulated.open(name), real.open(name));
  }

  @Override
  public byte[] read(String name, long position, int length) throws IOException {
    return (simulated.isClosed() ? real : simulated).read(name, position, length);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    simulated.rename(from, to);
    real.rename(from, to);
  }

  @Override
  public void delete(String name) throws IOException {
    simulated.delete(name);
    real.delete(name);
  }

  @Override
  public void syncDirectory() throws IOException {
    simulated.syncDirectory();
  }

  @Override
  public String describe(String name) {
    return simulated.describe(name);
  }

  /** Also closes the files, and fails later changes. Reads continue, as on a real disk. */
  @Override
  public void close() throws IOException {
    simulated.stop();
    simulated.close();
    for (StorageFile file : files) {
      file.close();
    }
    real.close();
  }

  private final class MirroredFile implements StorageFile {
    private final StorageFile file;
    private final StorageFile mirror;

    MirroredFile(StorageFile file, StorageFile mirror) {
      this.file = file;
      this.mirror = mirror;
      files.add(mirror);
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      file.write(position, bytes.duplicate());
      mirror.write(position, bytes);
    }

    @Override
    public void force() throws IOException {
      file.force();
    }

    @Override
    public void read(long position, ByteBuffer into) throws IOException {
      file.read(position, into);
    }

    @Override
    public void truncate(long size) throws IOException {
      file.truncate(size);
      mirror.truncate(size);
    }

    @Override
    public void close() throws IOException {
      files.remove(mirror);
      mirror.close();
    }
  }
}
