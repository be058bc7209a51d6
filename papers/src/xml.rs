//! Writes indented XML, in which every text stays text.

use quick_xml::Writer;
use quick_xml::events::{BytesDecl, BytesEnd, BytesStart, BytesText, Event};

/// A document, with the names of the elements that are not closed yet.
pub(crate) struct Xml {
    writer: Writer<Vec<u8>>,
    open: Vec<&'static str>,
}

impl Xml {
    pub(crate) fn new(root: &'static str, attributes: &[(&str, &str)]) -> Self {
        let mut xml = Self { writer: Writer::new_with_indent(Vec::new(), b' ', 2), open: vec![] };
        xml.write(Event::Decl(BytesDecl::new("1.0", Some("UTF-8"), None)));
        xml.open_with(root, attributes);
        xml
    }

    fn write(&mut self, event: Event<'_>) -> &mut Self {
        self.writer.write_event(event).expect("writing to memory cannot fail");
        self
    }

    pub(crate) fn open(&mut self, name: &'static str) -> &mut Self {
        self.open_with(name, &[])
    }

    pub(crate) fn open_with(
        &mut self,
        name: &'static str,
        attributes: &[(&str, &str)],
    ) -> &mut Self {
        self.open.push(name);
        self.write(Event::Start(BytesStart::new(name).with_attributes(attributes.iter().copied())))
    }

    pub(crate) fn close(&mut self) -> &mut Self {
        let name = self.open.pop().expect("only open elements are closed");
        self.write(Event::End(BytesEnd::new(name)))
    }

    /// Writes a text inside nested elements, whose names are separated by `/`.
    pub(crate) fn text(&mut self, path: &'static str, text: &str) -> &mut Self {
        match path.split_once('/') {
            Some((outer, inner)) => self.open(outer).text(inner, text).close(),
            None => self.text_with(path, &[], text),
        }
    }

    /// Writes an element with a text. Characters that XML cannot contain become spaces.
    pub(crate) fn text_with(
        &mut self,
        name: &'static str,
        attributes: &[(&str, &str)],
        text: &str,
    ) -> &mut Self {
        let text =
            text.replace(|it: char| it.is_control() || matches!(it, '\u{FFFE}' | '\u{FFFF}'), " ");
        self.open_with(name, attributes).write(Event::Text(BytesText::new(&text))).close()
    }

    /// Writes like [`Self::text`], unless the text is empty.
    pub(crate) fn optional(&mut self, path: &'static str, text: &str) -> &mut Self {
        if text.is_empty() { self } else { self.text(path, text) }
    }

    pub(crate) fn finish(mut self) -> Vec<u8> {
        while !self.open.is_empty() {
            self.close();
        }
        let mut bytes = self.writer.into_inner();
        bytes.push(b'\n');
        bytes
    }
}
