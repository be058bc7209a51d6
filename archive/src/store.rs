//! Backup locations: a folder, a bucket or one `.tar`. Objects are created, read, listed and
//! removed by name.

use crate::credentials;
use crate::error::Error;
use crate::tar_file::TarFile;
use bytes::Bytes;
use futures_util::TryStreamExt;
use object_store::aws::{AmazonS3Builder, AmazonS3ConfigKey};
use object_store::local::LocalFileSystem;
use object_store::path::Path as ObjectPath;
use object_store::prefix::PrefixStore;
use object_store::{ClientConfigKey, ObjectStore, ObjectStoreExt, PutPayload, RetryConfig};
use std::fmt;
use std::fs::{self, DirBuilder};
use std::io::ErrorKind;
use std::ops::Range;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// Time for which a failed request is repeated.
const RETRY_FOR: Duration = Duration::from_secs(20);
const RETRIES: usize = 3;
/// Timeout for one request to the store. Uploading a file chunk takes a minute on a slow
/// connection.
const ANSWER_WITHIN: &str = "5 minutes";
/// Region of a bucket if none is configured.
const REGION: &str = "us-east-1";

const BUCKET: &str = "s3://";

/// Location of a backup, and how to reach it.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Destination {
    /// `s3://bucket/prefix`, a file that ends in `.tar`, or a folder.
    pub to: String,
    /// Address of the store. `None` for Amazon's.
    pub endpoint: Option<String>,
    /// Region of the bucket.
    pub region: Option<String>,
    /// S3 credentials as lines `name = value`, as in `~/.aws/credentials`. If `None`, they are read
    /// from environment variables.
    pub credentials: Option<String>,
}

impl fmt::Debug for Destination {
    /// Leaves out the credentials.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Destination({})", self.to)
    }
}

/// An object in a list.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ListedObject {
    pub(crate) name: String,
    /// Length as stored.
    pub(crate) size: u64,
    /// Time of the last write, in milliseconds since 1970.
    pub(crate) written_ms: i64,
}

/// An opened backup location: a folder, a tar file or an S3 bucket. Cheap to clone.
#[derive(Clone, Debug)]
pub(crate) enum BackupStore {
    /// The flag is set once the bucket has named the version of an object.
    Bucket(Arc<dyn ObjectStore>, Arc<AtomicBool>),
    Folder(PathBuf, Arc<dyn ObjectStore>),
    Tar(Arc<TarFile>),
}

impl BackupStore {
    pub(crate) fn open(at: &Destination) -> Result<Self, Error> {
        let wrong = |why: String| Error::Place { place: at.to.clone(), why };
        if let Some(bucket) = at.to.strip_prefix(BUCKET) {
            let (bucket, prefix) = bucket.split_once('/').unwrap_or((bucket, ""));
            let store = bucket_of(at, bucket).map_err(wrong)?;
            let prefix = ObjectPath::parse(prefix).map_err(|error| wrong(error.to_string()))?;
            return Ok(Self::Bucket(Arc::new(PrefixStore::new(store, prefix)), Arc::default()));
        }
        let path = Path::new(&at.to);
        if is_tar(path) {
            let file = TarFile::open(path).map_err(|error| Error::place(&at.to, &error))?;
            return Ok(Self::Tar(Arc::new(file)));
        }
        check_folder(path)?;
        let store = LocalFileSystem::new_with_prefix(path);
        let store = store.map_err(|error| wrong(error.to_string()))?;
        Ok(Self::Folder(path.to_owned(), Arc::new(store.with_fsync(true))))
    }

    /// Creates the folder or file if it does not exist.
    pub(crate) fn make(at: &Destination) -> Result<(), Error> {
        if at.to.starts_with(BUCKET) {
            return Ok(());
        }
        if at.to.contains("://") {
            let why = "it must be a folder, a .tar file or s3://bucket/folder".to_owned();
            return Err(Error::Place { place: at.to.clone(), why });
        }
        let path = Path::new(&at.to);
        let made = if is_tar(path) {
            TarFile::make(path)
        } else {
            DirBuilder::new().recursive(true).mode(0o700).create(path)
        };
        made.map_err(|error| Error::place(&at.to, &error))
    }

    /// The store of a folder or bucket. `None` for a `.tar`.
    fn store(&self) -> Option<&Arc<dyn ObjectStore>> {
        match self {
            Self::Bucket(store, _) | Self::Folder(_, store) => Some(store),
            Self::Tar(_) => None,
        }
    }

    /// Checks that the folder still exists. The store would create it, and the backup would go to
    /// the node's own disk if a network disk is not mounted any more.
    fn check(&self) -> Result<(), Error> {
        match self {
            Self::Folder(path, _) => check_folder(path),
            Self::Bucket(..) | Self::Tar(_) => Ok(()),
        }
    }

    /// Notes the version in an answer. Objects that were written without versioning have `null`.
    fn saw(&self, version: Option<&str>) {
        if let Self::Bucket(_, has_versions) = self
            && version.is_some_and(|version| !["", "null"].contains(&version))
        {
            has_versions.store(true, Ordering::Relaxed);
        }
    }

    pub(crate) fn keeps_versions(&self) -> bool {
        matches!(self, Self::Bucket(_, has_versions) if has_versions.load(Ordering::Relaxed))
    }

    /// Writes an object unless it exists. Many stores have no conditional write, so of two programs
    /// that do this at the same moment, either may win.
    pub(crate) async fn create(&self, name: &str, bytes: Vec<u8>) -> Result<(), Error> {
        match self.read(name).await? {
            Some(_) => Ok(()),
            None => self.write_named(name, bytes).await,
        }
    }

    /// Writes an object whose name determines what it says. An existing one is written again: it
    /// may be damaged, and a prune must not delete it as an old, unused one.
    pub(crate) async fn write_named(&self, name: &str, bytes: Vec<u8>) -> Result<(), Error> {
        #[cfg(test)]
        crash::point(name)?;
        self.check()?;
        match self {
            Self::Bucket(store, _) | Self::Folder(_, store) => {
                let put = store.put(&ObjectPath::from(name), PutPayload::from(bytes)).await;
                self.saw(put.map_err(Error::io("write", name))?.version.as_deref());
                Ok(())
            }
            Self::Tar(file) => file.create(name, bytes).await.map(drop),
        }
    }

    /// Reads an object. `None` if it does not exist.
    pub(crate) async fn read(&self, name: &str) -> Result<Option<Bytes>, Error> {
        self.check()?;
        let store = match self {
            Self::Bucket(store, _) | Self::Folder(_, store) => store,
            Self::Tar(file) => return file.read(name).await,
        };
        let found = match store.get(&ObjectPath::from(name)).await {
            Ok(found) => {
                self.saw(found.meta.version.as_deref());
                found.bytes().await
            }
            Err(error) => Err(error),
        };
        match found {
            Ok(bytes) => Ok(Some(bytes)),
            Err(object_store::Error::NotFound { .. }) => Ok(None),
            Err(error) => Err(Error::io("read", name)(error)),
        }
    }

    /// Reads a part of an object. `None` if it does not exist. A shorter object gives fewer bytes.
    pub(crate) async fn read_range(
        &self,
        name: &str,
        range: Range<u64>,
    ) -> Result<Option<Bytes>, Error> {
        self.check()?;
        let store = self.store().ok_or_else(|| Error::io("read", name)("it is in a .tar"))?;
        match store.get_range(&ObjectPath::from(name), range.clone()).await {
            Ok(bytes) => Ok(Some(bytes)),
            Err(object_store::Error::NotFound { .. }) => Ok(None),
            Err(error) => match self.size(name).await {
                Ok(Some(size)) if size < range.end => Ok(Some(Bytes::new())),
                Ok(_) | Err(_) => Err(Error::io("read", name)(error)),
            },
        }
    }

    /// Returns the length of an object. `None` if it does not exist.
    pub(crate) async fn size(&self, name: &str) -> Result<Option<u64>, Error> {
        self.check()?;
        let store = self.store().ok_or_else(|| Error::io("read", name)("it is in a .tar"))?;
        match store.head(&ObjectPath::from(name)).await {
            Ok(found) => Ok(Some(found.size)),
            Err(object_store::Error::NotFound { .. }) => Ok(None),
            Err(error) => Err(Error::io("read", name)(error)),
        }
    }

    /// Lists all objects in a folder, sorted by name; with `after` only those after that name.
    pub(crate) async fn list(
        &self,
        folder: &str,
        after: Option<&str>,
    ) -> Result<Vec<ListedObject>, Error> {
        self.check()?;
        let store = match self {
            Self::Bucket(store, _) | Self::Folder(_, store) => store,
            Self::Tar(file) => return Ok(file.list(folder, after)),
        };
        let prefix = ObjectPath::from(folder);
        let rows = match after {
            Some(after) => store.list_with_offset(Some(&prefix), &ObjectPath::from(after)),
            None => store.list(Some(&prefix)),
        };
        let rows: Vec<_> = rows.try_collect().await.map_err(Error::io("list", folder))?;
        let listed = |row: object_store::ObjectMeta| ListedObject {
            name: row.location.to_string(),
            size: row.size,
            written_ms: row.last_modified.timestamp_millis(),
        };
        let mut found: Vec<_> = rows.into_iter().map(listed).collect();
        found.sort_unstable();
        Ok(found)
    }

    /// Returns the names of the folders at the root.
    pub(crate) async fn folders(&self) -> Result<Vec<String>, Error> {
        self.check()?;
        match self {
            Self::Bucket(store, _) | Self::Folder(_, store) => {
                let found = store.list_with_delimiter(None).await;
                let found = found.map_err(Error::io("list", "the backup"))?;
                Ok(found.common_prefixes.iter().map(ToString::to_string).collect())
            }
            Self::Tar(file) => Ok(file.folders()),
        }
    }

    /// Deletes an object. Does nothing if it does not exist.
    pub(crate) async fn remove(&self, name: &str) -> Result<(), Error> {
        let Some(store) = self.store() else {
            let why = "objects in a .tar cannot be deleted: delete the file and make a new one";
            return Err(Error::io("delete", name)(why));
        };
        match store.delete(&ObjectPath::from(name)).await {
            Ok(()) | Err(object_store::Error::NotFound { .. }) => Ok(()),
            Err(error) => Err(Error::io("delete", name)(error)),
        }
    }
}

fn check_folder(path: &Path) -> Result<(), Error> {
    let place = path.display().to_string();
    match fs::metadata(path) {
        Ok(found) if found.is_dir() => Ok(()),
        Ok(_) => Err(Error::Place { place, why: "it is not a folder".to_owned() }),
        Err(error) if error.kind() == ErrorKind::NotFound => {
            let why = "there is no such folder: create it, or mount the disk that has it";
            Err(Error::Place { place, why: why.to_owned() })
        }
        Err(error) => Err(Error::place(&place, &error)),
    }
}

fn is_tar(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "tar")
}

fn bucket_of(at: &Destination, bucket: &str) -> Result<Arc<dyn ObjectStore>, String> {
    // This fails if a provider is already installed, which is fine: any provider works.
    #[expect(deprecated, reason = "ring lacks post-quantum keys, but needs no second TLS stack")]
    let _ = rustls::crypto::ring::default_provider().install_default();
    let mut builder = match &at.credentials {
        Some(_) => AmazonS3Builder::new(),
        None => AmazonS3Builder::from_env(),
    };
    let timeout = AmazonS3ConfigKey::Client(ClientConfigKey::Timeout);
    builder = builder.with_config(timeout, ANSWER_WITHIN);
    // Not every store has the request that deletes several objects.
    builder = builder.with_config(AmazonS3ConfigKey::DisableBulkDelete, "true");
    // A bucket with Object Lock refuses writes without a checksum. Some older stores refuse one.
    let mut checksum = builder.get_config_value(&AmazonS3ConfigKey::Checksum);
    for (key, value) in credentials::settings(at.credentials.as_deref().unwrap_or_default())? {
        if key == AmazonS3ConfigKey::Checksum {
            checksum = Some(value.to_owned());
        } else {
            builder = builder.with_config(key, value);
        }
    }
    let checksum = checksum.as_deref().unwrap_or("sha256");
    if checksum != "none" {
        builder = builder.with_config(AmazonS3ConfigKey::Checksum, checksum);
    }
    if builder.get_config_value(&AmazonS3ConfigKey::Region).is_none() || at.region.is_some() {
        builder = builder.with_region(at.region.as_deref().unwrap_or(REGION));
    }
    if let Some(endpoint) = &at.endpoint {
        builder = builder.with_endpoint(endpoint).with_allow_http(endpoint.starts_with("http://"));
    }
    let retry =
        RetryConfig { max_retries: RETRIES, retry_timeout: RETRY_FOR, ..RetryConfig::default() };
    let store = builder.with_bucket_name(bucket).with_retry(retry).build();
    Ok(Arc::new(store.map_err(|error| error.to_string())?))
}

/// Lets a test simulate a crash before any object is written.
#[cfg(test)]
pub(crate) mod crash {
    use crate::error::Error;
    use std::cell::Cell;

    thread_local! {
        /// Number of object writes that succeed before the simulated crash. `None` means no crash.
        /// Each test has its own thread.
        pub(crate) static WRITES_LEFT: Cell<Option<u32>> = const { Cell::new(None) };
    }

    pub(crate) fn point(name: &str) -> Result<(), Error> {
        match WRITES_LEFT.get() {
            Some(0) => Err(Error::io("write", name)("the program was killed")),
            left => {
                WRITES_LEFT.set(left.map(|left| left - 1));
                Ok(())
            }
        }
    }
}
