# Packs files that are already built: see packaging/dist, which gives `version_of_program` and `staged_files`.
%global debug_package %{nil}
%global _build_id_links none
%global __os_install_post %{nil}
%global _build_name_fmt %%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm
%global _binary_payload w12.zstdio
# The same files give the same package.
%global _buildhost localhost
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1

Name:           failscope
Version:        %{version_of_program}
Release:        1
Summary:        Explains incidents of PostgreSQL high-availability clusters
License:        No licence has been chosen yet
Recommends:     curl
Recommends:     tzdata
Suggests:       libpq
Suggests:       libarchive

%description
failscope reads the logs of Patroni, PostgreSQL, etcd, HAProxy, PgBouncer and
clients, and reports how long writes failed and why, whether data was lost, what
is still broken, and which command to type next.

Analyzing logs needs no network and no access to the cluster.

%install
cp -a %{staged_files}/. %{buildroot}

%files
%dir /etc/failscope
%config(noreplace) /etc/failscope/tail.conf
/usr/bin/failscope
/usr/lib/systemd/system/failscope.service
/usr/share/bash-completion/completions/failscope
/usr/share/doc/failscope
/usr/share/fish/vendor_completions.d/failscope.fish
/usr/share/man/man1/failscope*.1.gz
/usr/share/zsh/site-functions/_failscope
