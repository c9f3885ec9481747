//! Bytes that are no text are refused with their place and their likely encoding, in pieces of any size.

use netsplit_import::finding::Finding;
use netsplit_import::histories;
use netsplit_import::text::Decoder;
use netsplit_shared_views::findings;
use netsplit_words::Lang;

fn little(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn big(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_be_bytes).collect()
}

fn told(refusal: &Finding) -> String {
    format!("{}:{}: {}", refusal.line, refusal.column, findings::finding(Lang::En, refusal).0)
}

/// The text of a file, or its refusal.
#[track_caller]
fn decoded(bytes: &[u8]) -> Result<String, String> {
    let in_pieces = |size: usize| {
        let mut decoder = Decoder::default();
        bytes.chunks(size).for_each(|piece| decoder.push(piece));
        decoder.finish().map(|(text, _)| text.as_str().to_owned()).map_err(|refusal| told(&refusal))
    };
    let whole = in_pieces(usize::MAX);
    for size in [1, 2, 3, 5, 7] {
        assert_eq!(in_pieces(size), whole, "{bytes:?} in pieces of {size}");
    }
    whole
}

#[test]
fn a_file_with_a_byte_order_mark_is_read_in_any_script() {
    for text in [
        "",
        "a\nb\rc\nñ😀\u{fffd}\n",
        "════════════════════\n节点一成为领导者以上服务器投票给它\n",
        "ਪੰਜਾਬੀ ਭਾਸ਼ਾ\n上",
        "请上传上一张照片\n上传失败，请删除后重新上传",
        "以上のことから……《リーダー》がいないとわかります",
        "리더가선출되었습니다\n서버가 응답하지 않습니다",
        "नेतानिर्वाचनप्रक्रिया\nनेतानिर्वाचनप्रक्रिया",
        "ผู้นำล้มเหลวช่วงเลือกตั้ง\nผู้นำล้มเหลวช่วงเลือกตั้ง",
        "РАСПРЕДЕЛЕНИЕ\nсообщение",
        "≡≡≡≡≡≡≡≡≡≡≡≡\n……………………\n────────────",
    ] {
        let marked = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        for bytes in [text.as_bytes().to_vec(), marked.as_bytes().to_vec(), little(&marked), big(&marked)] {
            assert_eq!(decoded(&bytes).as_deref(), Ok(text));
        }
    }
}

#[test]
fn other_bytes_are_refused_where_they_begin() {
    let (first, even, odd) = ("one\r\ntwo\r\n", "S3 T1 becomes leader\r\n", "S3 T1 becomes leader\n");
    let marked = format!("\u{feff}{first}");
    let joined = |parts: &[&[u8]]| parts.concat();
    for (bytes, place, encoding) in [
        (b"good\nK\xf6ln\n\xff".to_vec(), "2:2", "probably Windows-1252"),
        (b"a\rb\rcut \xe2\x82".to_vec(), "3:5", "not UTF-8"),
        (little(first), "1:2", "probably UTF-16"),
        (joined(&[first.as_bytes(), &little(even)]), "3:2", "probably UTF-16"),
        (joined(&[first.as_bytes(), &big(even)]), "3:1", "probably UTF-16"),
        (joined(&[first.as_bytes(), &little(&marked)]), "3:1", "probably UTF-16"),
        (joined(&[&little(&marked), even.as_bytes()]), "3:1", "probably UTF-8"),
        (joined(&[&little(&marked), odd.as_bytes()]), "3:1", "probably UTF-8"),
        (joined(&[&little(&marked), odd.trim_end().as_bytes()]), "3:1", "probably UTF-8"),
        (joined(&[&big(&marked), "S3 T1 成为领导者\n".as_bytes()]), "3:1", "probably UTF-8"),
        (joined(&[&little(&marked), even.as_bytes(), &little(first)]), "3:1", "probably UTF-8"),
        (joined(&[&little(&marked), odd.as_bytes(), &little(first), odd.as_bytes()]), "3:1", "probably UTF-8"),
        (joined(&[&little(&marked), even.as_bytes(), b"Gr\xfc\xdfe\n"]), "3:1", "probably Windows-1252"),
        (joined(&[&big(&marked), b"S3 in K\xf6ln: S3 T1 becomes leader\n"]), "3:1", "probably Windows-1252"),
        (joined(&[&little(&marked), br#"{"host":"a","event":"pays","sum":50}"#]), "3:1", "probably UTF-8"),
        (joined(&[&little(&marked), &big(&marked)]), "3:1", "not UTF-16LE. They are probably UTF-16BE"),
        (joined(&[&big(&marked), &little(odd)]), "3:1", "not UTF-16BE. They are probably UTF-16LE"),
        (joined(&[&little(&marked), &big(odd.trim_end())]), "3:1", "probably UTF-16BE"),
        (joined(&[&little(&marked), &[0x00, 0xd8], &little(first)]), "3:1", "not UTF-16"),
    ] {
        let refusal = decoded(&bytes).expect_err("it is no text");
        assert!(refusal.starts_with(place) && refusal.contains(encoding), "{bytes:?}: {refusal}");
    }
}

#[test]
fn a_history_is_refused_even_if_its_bad_bytes_are_in_a_line_that_it_would_skip() {
    let write = "INFO jepsen.util - 0\t:invoke\t:write\t1\nINFO jepsen.util - 0\t:ok\t:write\t1\n".repeat(20);
    let stale = "INFO jepsen.util - 1\t:invoke\t:read\tnil\nINFO jepsen.util - 1\t:ok\t:read\t777\n";
    let read = |bytes: &[u8]| {
        let mut reader = histories::Reader::new(histories::Options::default());
        bytes.chunks(100).try_for_each(|piece| reader.push(piece))?;
        reader.finish().map(drop)
    };
    assert_eq!(read(format!("{write}{stale}").as_bytes()), Ok(()));
    for (bytes, place) in [
        ([write.as_bytes(), &little(stale)].concat(), "41:2"),
        ([&little(&format!("\u{feff}{write}")), stale.as_bytes()].concat(), "41:1"),
        ([write.as_bytes(), b"INFO K\xf6ln\n"].concat(), "41:7"),
    ] {
        let refusal = told(&read(&bytes).expect_err("a part is no text"));
        assert!(refusal.starts_with(place) && refusal.contains("probably"), "{refusal}");
    }
}
