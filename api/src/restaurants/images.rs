//! Pictures of restaurants and dishes, and private ones of claims.

use domain::image::ImageHash;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Widths of the stored sizes of an image, in pixels. Smaller images are not enlarged: the URL of a
/// larger width then returns the original size.
pub const WIDTHS: [u32; 3] = [320, 640, 1280];

/// A public picture. Its URLs never change their content.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Picture {
    #[schema(value_type = String, example = "8f14e45fceea167a5a36dedd4bea2543")]
    pub hash: ImageHash,
    /// URLs from small to large, relative to any node.
    pub urls: Vec<PictureUrl>,
}

/// A picture at one width.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PictureUrl {
    /// Maximum width in pixels.
    #[schema(example = 640)]
    pub width: u32,
    #[schema(example = "/img/8f14e45fceea167a5a36dedd4bea2543-640.jpg")]
    pub url: String,
}

impl Picture {
    /// URLs of an image that is not private.
    pub fn of(hash: ImageHash) -> Self {
        let url = |width| PictureUrl { width, url: format!("/img/{hash}-{width}.jpg") };
        Self { hash, urls: WIDTHS.map(url).into() }
    }

    /// URLs that also name a city by its slug, since browsers send no `Fd-City` for pictures.
    pub fn in_city(hash: ImageHash, slug: Option<&str>) -> Self {
        let mut picture = Self::of(hash);
        if let Some(slug) = slug {
            picture.urls.iter_mut().for_each(|it| it.url.extend(["?city=", slug]));
        }
        picture
    }
}

/// The answer to `POST /v1/images`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PictureTaken {
    /// Hash of the picture, for menus and claims.
    #[schema(value_type = String, example = "8f14e45fceea167a5a36dedd4bea2543")]
    pub hash: ImageHash,
    /// Whether only the people involved can see it.
    pub private: bool,
    /// The public picture; absent if it is private.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<Picture>,
}
