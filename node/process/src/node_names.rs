//! Host names of the members of a city with a domain: `node2.food.example.net`.

use raft::CityHandle;

/// Follows the members that have such a name.
#[derive(Clone, Debug)]
pub struct NodeNames {
    /// `None` if the city's files list all its names.
    pub domain: Option<String>,
    pub city: CityHandle,
}

impl NodeNames {
    /// Lists the host name and the origin of each member, or of each voter.
    pub fn list(&self, voters_only: bool) -> Vec<(String, String)> {
        let Some(domain) = &self.domain else { return Vec::new() };
        let members = self.city.members().into_iter().filter(|(_, votes)| *votes || !voters_only);
        let named = members.filter_map(|(member, _)| {
            let host = format!("node{}.{domain}", member.id);
            let origin = format!("https://{}", member.http_addr.trim_end_matches(":443"));
            (member.http_addr.rsplit_once(':')?.0 == host).then_some((host, origin))
        });
        named.collect()
    }
}
