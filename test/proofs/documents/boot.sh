#!/bin/bash
# Boots a machine inside this one: this one's files, with its changes in a layer of its own, and systemd as its first process.
# It can change nothing outside: the kernel's settings are read-only, as in any container.
#   boot.sh NAME FOLDER LAYERS, in new namespaces; LAYERS are what it begins with, the uppermost first.
set -euo pipefail
name=$1 folder=$2 layers=$3
root=$folder/root
mkdir -p "$folder"/{changes,work,root}
mount -t overlay overlay -o "lowerdir=$layers,upperdir=$folder/changes,workdir=$folder/work" "$root"

mount -t proc proc "$root/proc"
mount --bind "$root/proc/sys" "$root/proc/sys"
mount -o remount,bind,ro "$root/proc/sys"
mount -t sysfs -o ro sysfs "$root/sys"
mount -t tmpfs -o mode=755 tmpfs "$root/sys/fs/cgroup" 2>/dev/null || true
mount -t cgroup2 cgroup2 "$root/sys/fs/cgroup"

mount -t tmpfs -o mode=755 tmpfs "$root/dev"
for device in null zero full random urandom tty; do
  touch "$root/dev/$device"
  mount --bind "/dev/$device" "$root/dev/$device"
done
mkdir "$root"/dev/{pts,shm}
mount -t devpts -o newinstance,ptmxmode=0666 devpts "$root/dev/pts"
ln -s pts/ptmx "$root/dev/ptmx"
ln -s /proc/self/fd "$root/dev/fd"
mount -t tmpfs tmpfs "$root/dev/shm"
mount -t tmpfs -o mode=755 tmpfs "$root/run"
mount -t tmpfs tmpfs "$root/tmp"

install -D -m 755 -t "$root/usr/local/bin" "$(dirname "$0")"/commands/*
# The machines' network reaches nothing else; `npm ci` goes out by this one.
touch "$root/run/internet"
mount --bind /proc/1/ns/net "$root/run/internet"

echo "$name" >"$root/etc/hostname"
exec env -i container=lyceum PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
  setpriv --bounding-set=-sys_module,-sys_rawio,-sys_time,-sys_boot,-syslog \
  chroot "$root" /lib/systemd/systemd --unit=basic.target
