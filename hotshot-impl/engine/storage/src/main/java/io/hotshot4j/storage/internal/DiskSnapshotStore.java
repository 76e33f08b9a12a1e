package io.hotshot4j.storage.internal;

import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Streamed snapshots in the storage's directory. No file stays open between calls. */
record DiskSnapshotStore(Disk disk, ClosedStorageGuard open) implements SnapshotStore {
  private static final String PREFIX = "snapshot-";
  private static final Pattern NAME = Pattern.compile("[a-z0-9-]{1,100}");

  private String file(String name) throws IOException {
    open.require();
    if (!NAME.matcher(name).matches()) {
      throw new IOException(
          "the snapshot name '"
              + name
              + "' must have 1 to 100 lowercase letters, digits and hyphens");
    }
    return PREFIX + name;
  }

  private boolean exists(String name) throws IOException {
    return disk.list().contains(file(name));
  }

  @Override
  public List<String> names() throws IOException {
    open.require();
    return disk.list().stream()
        .filter(file -> file.startsWith(PREFIX))
        .map(file -> file.substring(PREFIX.length()))
        .filter(NAME.asMatchPredicate())
        .toList();
  }

  @Override
  public long length(String name) throws IOException {
    if (!exists(name)) {
      return 0;
    }
    try (StorageFile file = disk.open(file(name))) {
      return file.size();
    }
  }

  @Override
  public void write(String name, long position, Bytes bytes) throws IOException {
    boolean isNew = position == 0 && !exists(name);
    try (StorageFile file = isNew ? disk.create(file(name)) : disk.open(file(name))) {
      long size = file.size();
      if (size < position) {
        throw new IOException(disk.describe(file(name)) + " ends before offset " + position);
      }
      if (size > position) {
        file.truncate(position);
      }
      file.write(position, bytes.asReadOnlyBuffer());
    }
  }

  @Override
  public Bytes read(String name, long position, int length) throws IOException {
    return Bytes.wrap(disk.read(file(name), position, length));
  }

  @Override
  public void sync(String name) throws IOException {
    try (StorageFile file = disk.open(file(name))) {
      file.force();
    }
    disk.syncDirectory();
  }

  @Override
  public long freeBytes() throws IOException {
    return disk.freeBytes();
  }

  @Override
  public void delete(String name) throws IOException {
    if (exists(name)) {
      disk.delete(file(name));
    }
  }
}
