//! The places of the lab's map: where users live, regions stand and health checkers look from, with the latencies between them.
//!
//! Latencies are medians of TCP round trips over one year between AWS regions, measured by CloudPing, April 2022; the mean of both
//! directions. A place is the city or state by which AWS names its region. Distances are along great circles.

/// Where the latencies are from, as it stands beside what is drawn with them.
pub const SOURCE: &str = "CloudPing, April 2022";

/// A part of the world, as geolocation knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Continent {
    /// Africa.
    Africa,
    /// Asia.
    Asia,
    /// Europe.
    Europe,
    /// North America.
    NorthAmerica,
    /// Oceania.
    Oceania,
    /// South America.
    SouthAmerica,
}

/// A place on the map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MapPlace {
    /// The name of its AWS region: `eu-west-1`.
    pub code: &'static str,
    /// The display name: `Ireland`.
    pub name: &'static str,
    /// Tenths of a degree to the north.
    pub latitude: i32,
    /// Tenths of a degree to the east.
    pub longitude: i32,
    /// Its country (ISO 3166-1).
    pub country: [u8; 2],
    /// The continent that the place is on.
    pub continent: Continent,
}

const fn place(
    code: &'static str,
    name: &'static str,
    latitude: i32,
    longitude: i32,
    country: [u8; 2],
    continent: Continent,
) -> MapPlace {
    MapPlace { code, name, latitude, longitude, country, continent }
}

/// All places. Their numbers are their positions here.
pub const PLACES: [MapPlace; COUNT] = [
    place("us-east-1", "Virginia", 390, -775, *b"US", Continent::NorthAmerica),
    place("us-east-2", "Ohio", 400, -830, *b"US", Continent::NorthAmerica),
    place("us-west-1", "California", 374, -1220, *b"US", Continent::NorthAmerica),
    place("us-west-2", "Oregon", 458, -1197, *b"US", Continent::NorthAmerica),
    place("ca-central-1", "Montreal", 455, -736, *b"CA", Continent::NorthAmerica),
    place("sa-east-1", "São Paulo", -235, -466, *b"BR", Continent::SouthAmerica),
    place("eu-west-1", "Ireland", 533, -63, *b"IE", Continent::Europe),
    place("eu-west-2", "London", 515, -1, *b"GB", Continent::Europe),
    place("eu-central-1", "Frankfurt", 501, 87, *b"DE", Continent::Europe),
    place("eu-north-1", "Stockholm", 593, 181, *b"SE", Continent::Europe),
    place("me-south-1", "Bahrain", 261, 506, *b"BH", Continent::Asia),
    place("af-south-1", "Cape Town", -339, 184, *b"ZA", Continent::Africa),
    place("ap-south-1", "Mumbai", 191, 729, *b"IN", Continent::Asia),
    place("ap-southeast-1", "Singapore", 14, 1038, *b"SG", Continent::Asia),
    place("ap-southeast-2", "Sydney", -339, 1512, *b"AU", Continent::Oceania),
    place("ap-northeast-1", "Tokyo", 357, 1397, *b"JP", Continent::Asia),
    place("ap-northeast-2", "Seoul", 376, 1270, *b"KR", Continent::Asia),
    place("ap-northeast-3", "Osaka", 347, 1355, *b"JP", Continent::Asia),
    place("eu-west-3", "Paris", 489, 24, *b"FR", Continent::Europe),
    place("eu-south-1", "Milan", 455, 92, *b"IT", Continent::Europe),
    place("ap-east-1", "Hong Kong", 223, 1142, *b"HK", Continent::Asia),
];

/// How many places there are.
pub const COUNT: usize = 21;

/// The number of a place by its name or by that of its region: `ireland`, `sao-paulo`, `eu-west-1`.
pub fn named(name: &str) -> Option<u8> {
    let wanted = plain(name);
    PLACES.iter().position(|place| plain(place.name) == wanted || plain(place.code) == wanted).map(|at| at as u8)
}

fn plain(name: &str) -> String {
    let letters = name.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase);
    letters.map(|letter| if letter == 'ã' { 'a' } else { letter }).collect()
}

/// The median round trip between two places, microseconds.
pub fn round_trip_us(a: u8, b: u8) -> u64 {
    u64::from(ROUND_TRIPS[usize::from(a)][usize::from(b)]) * 100
}

/// The distance between two places, kilometers.
pub fn distance_km(a: u8, b: u8) -> u32 {
    u32::from(DISTANCES[usize::from(a)][usize::from(b)])
}

/// Tenths of a millisecond.
#[rustfmt::skip]
const ROUND_TRIPS: [[u16; COUNT]; COUNT] = [
    [50, 147, 627, 697, 164, 1165, 681, 770, 906, 1101, 1901, 2232, 1876, 2144, 1990, 1465, 1748, 1518, 831, 999, 1957],
    [147, 51, 526, 519, 270, 1267, 782, 868, 1007, 1211, 2051, 2340, 1979, 1997, 1885, 1327, 1613, 1387, 936, 1102, 1825],
    [627, 526, 24, 221, 798, 1768, 1388, 1462, 1508, 1731, 2604, 2934, 2330, 1772, 1389, 1085, 1368, 1098, 1434, 1602, 1553],
    [697, 519, 221, 26, 657, 1803, 1245, 1330, 1458, 1626, 2469, 2791, 2231, 1684, 1406, 992, 1264, 995, 1390, 1555, 1446],
    [164, 270, 798, 657, 32, 1269, 708, 791, 924, 1094, 2013, 2295, 1902, 2107, 1983, 1443, 1728, 1502, 856, 1024, 1946],
    [1165, 1267, 1768, 1803, 1269, 38, 1788, 1888, 2052, 2184, 3133, 3374, 3016, 3243, 3129, 2578, 2861, 2639, 1981, 2147, 3082],
    [681, 782, 1388, 1245, 708, 1788, 21, 130, 259, 427, 1355, 1598, 1231, 1806, 2572, 2020, 2303, 2085, 188, 357, 2223],
    [770, 868, 1462, 1330, 791, 1888, 130, 24, 166, 330, 1260, 1502, 1137, 1714, 2656, 2105, 2388, 2164, 100, 263, 2112],
    [906, 1007, 1508, 1458, 924, 2052, 259, 166, 32, 226, 1175, 1642, 1216, 1571, 2681, 2251, 2313, 2264, 104, 118, 1976],
    [1101, 1211, 1731, 1626, 1094, 2184, 427, 330, 226, 36, 1380, 1806, 1420, 1772, 2959, 2445, 2538, 2465, 299, 315, 2179],
    [1901, 2051, 2604, 2469, 2013, 3133, 1355, 1260, 1175, 1380, 20, 1609, 386, 885, 1815, 1646, 1628, 1586, 1196, 1107, 1280],
    [2232, 2340, 2934, 2791, 2295, 3374, 1598, 1502, 1642, 1806, 1609, 82, 1651, 2143, 4139, 3599, 3883, 3661, 1577, 1898, 2592],
    [1876, 1979, 2330, 2231, 1902, 3016, 1231, 1137, 1216, 1420, 386, 1651, 24, 599, 1491, 1318, 1312, 1264, 1066, 1141, 985],
    [2144, 1997, 1772, 1684, 2107, 3243, 1806, 1714, 1571, 1772, 885, 2143, 599, 21, 936, 743, 751, 722, 1646, 1486, 406],
    [1990, 1885, 1389, 1406, 1983, 3129, 2572, 2656, 2681, 2959, 1815, 4139, 1491, 936, 33, 1108, 1465, 1200, 2796, 2401, 1344],
    [1465, 1327, 1085, 992, 1443, 2578, 2020, 2105, 2251, 2445, 1646, 3599, 1318, 743, 1108, 36, 346, 105, 2165, 2176, 534],
    [1748, 1613, 1368, 1264, 1728, 2861, 2303, 2388, 2313, 2538, 1628, 3883, 1312, 751, 1465, 346, 23, 304, 2452, 2233, 384],
    [1518, 1387, 1098, 995, 1502, 2639, 2085, 2164, 2264, 2465, 1586, 3661, 1264, 722, 1200, 105, 304, 24, 2223, 2189, 474],
    [831, 936, 1434, 1390, 856, 1981, 188, 100, 104, 299, 1196, 1577, 1066, 1646, 2796, 2165, 2452, 2223, 20, 193, 2047],
    [999, 1102, 1602, 1555, 1024, 2147, 357, 263, 118, 315, 1107, 1898, 1141, 1486, 2401, 2176, 2233, 2189, 193, 26, 1893],
    [1957, 1825, 1553, 1446, 1946, 3082, 2223, 2112, 1976, 2179, 1280, 2592, 985, 406, 1344, 534, 384, 474, 2047, 1893, 22],
];

/// Kilometers.
#[rustfmt::skip]
const DISTANCES: [[u16; COUNT]; COUNT] = [
    [0, 485, 3854, 3504, 791, 7657, 5464, 5923, 6555, 6654, 10991, 12750, 12858, 15521, 15674, 10873, 11137, 11145, 6191, 6816, 13091],
    [485, 0, 3370, 3030, 980, 8005, 5741, 6205, 6828, 6837, 11236, 13228, 12984, 15360, 15225, 10531, 10860, 10819, 6488, 7120, 12862],
    [3854, 3370, 0, 953, 4069, 10381, 8192, 8633, 9153, 8652, 12912, 16442, 13542, 13633, 11962, 8323, 9080, 8696, 8967, 9584, 11150],
    [3504, 3030, 953, 0, 3533, 10646, 7321, 7752, 8251, 7711, 11960, 16252, 12687, 13256, 12565, 7971, 8601, 8321, 8088, 8696, 10697],
    [791, 980, 4069, 3533, 0, 8144, 4761, 5225, 5848, 5886, 10263, 12756, 12075, 14794, 16029, 10387, 10547, 10630, 5508, 6141, 12435],
    [7657, 8005, 10381, 10646, 8144, 0, 9380, 9492, 9823, 10920, 11807, 6342, 13773, 15989, 13361, 18529, 18333, 18753, 9401, 9517, 18045],
    [5464, 5741, 8192, 7321, 4761, 9380, 0, 466, 1091, 1635, 5535, 9985, 7605, 11198, 17223, 9590, 8955, 9559, 779, 1413, 9857],
    [5923, 6205, 8633, 7752, 5225, 9492, 466, 0, 637, 1432, 5082, 9667, 7189, 10841, 16995, 9558, 8855, 9498, 339, 955, 9625],
    [6555, 6828, 9153, 8251, 5848, 9823, 1091, 637, 0, 1185, 4446, 9389, 6562, 10251, 16484, 9331, 8548, 9236, 474, 513, 9161],
    [6654, 6837, 8652, 7711, 5886, 10920, 1635, 1432, 1185, 0, 4459, 10363, 6225, 9630, 15598, 8170, 7430, 8091, 1537, 1646, 8225],
    [10991, 11236, 12912, 11960, 10263, 11807, 5535, 5082, 4446, 4459, 0, 7487, 2414, 6309, 12508, 8278, 7135, 7959, 4840, 4247, 6401],
    [12750, 13228, 16442, 16252, 12756, 6342, 9985, 9667, 9389, 10363, 7487, 0, 8246, 9670, 11012, 14734, 13718, 14336, 9343, 8877, 11877],
    [12858, 12984, 13542, 12687, 12075, 13773, 7605, 7189, 6562, 6225, 2414, 8246, 0, 3898, 10157, 6721, 5594, 6344, 7006, 6472, 4298],
    [15521, 15360, 13633, 13256, 14794, 15989, 11198, 10841, 10251, 9630, 6309, 9670, 3898, 0, 6312, 5314, 4672, 4949, 10719, 10255, 2582],
    [15674, 15225, 11962, 12565, 16029, 13361, 17223, 16995, 16484, 15598, 12508, 11012, 10157, 6312, 0, 7831, 8335, 7801, 16957, 16557, 7374],
    [10873, 10531, 8323, 7971, 10387, 18529, 9590, 9558, 9331, 8170, 8278, 14734, 6721, 5314, 7831, 0, 1152, 397, 9705, 9711, 2880],
    [11137, 10860, 9080, 8601, 10547, 18333, 8955, 8855, 8548, 7430, 7135, 13718, 5594, 4672, 8335, 1152, 0, 828, 8958, 8879, 2097],
    [11145, 10819, 8696, 8321, 10630, 18753, 9559, 9498, 9236, 8091, 7959, 14336, 6344, 4949, 7801, 397, 828, 0, 9627, 9594, 2488],
    [6191, 6488, 8967, 8088, 5508, 9401, 779, 339, 474, 1537, 4840, 9343, 7006, 10719, 16957, 9705, 8958, 9627, 0, 637, 9625],
    [6816, 7120, 9584, 8696, 6141, 9517, 1413, 955, 513, 1646, 4247, 8877, 6472, 10255, 16557, 9711, 8879, 9594, 637, 0, 9351],
    [13091, 12862, 11150, 10697, 12435, 18045, 9857, 9625, 9161, 8225, 6401, 11877, 4298, 2582, 7374, 2880, 2097, 2488, 9625, 9351, 0],
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_tables_are_the_same_in_both_directions() {
        for (a, b) in (0..COUNT as u8).flat_map(|a| (0..COUNT as u8).map(move |b| (a, b))) {
            assert_eq!((round_trip_us(a, b), distance_km(a, b)), (round_trip_us(b, a), distance_km(b, a)));
            assert!(round_trip_us(a, b) >= 1_900 && (a == b) == (distance_km(a, b) == 0));
        }
    }

    #[test]
    fn places_are_found_by_what_people_write() {
        let at = |name| named(name).map(|at| PLACES[usize::from(at)].code);
        assert_eq!([at("Ireland"), at("sao-paulo"), at("hong kong")], [Some("eu-west-1"), Some("sa-east-1"), Some("ap-east-1")]);
        assert_eq!((at("eu-west-3"), at("Atlantis"), at("")), (Some("eu-west-3"), None, None));
    }
}
