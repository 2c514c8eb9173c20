import Foundation
import Kernel
import Support
import Testing

@testable import Web

@Suite("A page's school in its links and forms") struct SchoolLinksTests {
    private static let school: UUID = .v7()
    private static let record: String = UUID.v7().text

    @Test(
        "each address of this site gets the school once",
        arguments: [
            (#"<a href="/a">"#, #"<a href="/a?school=S">"#), (#"<a href="/a?b=1#c">"#, #"<a href="/a?b=1&amp;school=S#c">"#),
            (#"<a href="/a?b=1&amp;school=x">"#, nil), (#"<a href="/">"#, nil), (#"<a href="//other.example/">"#, nil),
            (#"<link href="/canteen/assets/a.css">"#, nil), (#"<input value="/a">"#, nil), ("href=&quot;/a&quot;", nil),
            (#"<form method="post" action="/a"></form>"#, #"<form method="post" action="/a?school=S"></form>"#),
            (#"<form action="/a">b</form>"#, #"<form action="/a?school=S"><input type="hidden" name="school" value="S">b</form>"#),
            (#"<form action="/a"><select name="school"></form>"#, #"<form action="/a?school=S"><select name="school"></form>"#),
        ] as [(String, String?)])
    func page(html: String, wanted: String?) {
        expectEqual(SchoolLinks(Self.school).page(html).replacing(Self.school.text, with: "S"), wanted ?? html)
    }

    @Test("a path that names a record needs no school, and a wrong school is replaced") func addresses() {
        var links = SchoolLinks(Self.school)
        links.marksRecords = false
        expectEqual(links.address("/a/\(Self.record)/b"), "/a/\(Self.record)/b")
        expectEqual(links.replacing(in: "/a?school=x&day=1"), "/a?day=1&school=\(Self.school.text)")
        expectEqual(SchoolLinks.school(in: "https://example.org/a?b=1&school=\(Self.school.text)#c"), Self.school)
    }
}
