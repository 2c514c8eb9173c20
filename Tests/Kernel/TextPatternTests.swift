import Kernel
import Support
import Testing

@Suite("Patterns of text") struct TextPatternTests {
    private let attribute = TextPattern(#"([a-z]+)(?:="([^"]*)")?"#)

    @Test("groups are found behind letters of any length, and one that took no part is empty") func groups() {
        let found = attribute.matches(in: #"🔔 title="Звонок" required"#)
        expectEqual(found, [[#"title="Звонок""#, "title", "Звонок"], ["required", "required", ""]])
    }

    @Test("what stands between matches stays, and a replacement is plain text") func replacing() {
        expectEqual(attribute.replacingMatches(in: #"🔔 a="ё", b!"#) { "$1" + $0[2] }, "🔔 $1ё, $1!")
        expectEqual(attribute.replacingMatches(in: "") { $0[0] }, "")
    }
}
