import Foundation
import Support
import Testing

@Suite("What the reader of lists says") struct TablesCatalogueTests {
    @Test("Every sentence has its Russian in the catalogue that all services share, with as many values")
    func russian() throws {
        let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        let catalogue = try String(contentsOf: root.appending(path: "Shared/Web/Views/ru.po"), encoding: .utf8)
        var count = 0
        for file in try FileManager.default.contentsOfDirectory(at: root.appending(path: "Shared/Tables"), includingPropertiesForKeys: nil)
        where file.pathExtension == "swift" {
            for match in try String(contentsOf: file, encoding: .utf8).matches(of: /Sentence\(\s*"([^"\\]+)"/) {
                let text = String(match.output.1)
                let entry = try #require(catalogue.firstRange(of: "\nmsgid \"\(text)\"\nmsgstr \""), "\(text)")
                let russian = catalogue[entry.upperBound...].prefix { $0 != "\n" }
                expect(russian.count > 5 && russian.matches(of: /%@/).count == text.matches(of: /%@/).count, "\(text)")
                count += 1
            }
        }
        #expect(count > 15)
    }
}
