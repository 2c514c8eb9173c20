import Kernel
import Support
import Testing

@Suite("Folded text") struct FoldingTests {
    @Test("case, «ё» and the way an accent is stored do not matter", arguments: ["Тёмный", "ТЕМНЫЙ", "Те\u{308}мныи\u{306}"])
    func spellings(_ text: String) {
        expectEqual(Array(text.folded.utf8), Array("темный".utf8))
    }

    @Test("words are runs of letters and digits; a line keeps its punctuation") func words() {
        expectEqual(" Тёмная-аллея,\u{a0} 2 ".foldedWords, ["темная", "аллея", "2"])
        expectEqual(" Тёмная-аллея,\u{a0} 2 ".foldedLine, "темная-аллея, 2")
    }
}
