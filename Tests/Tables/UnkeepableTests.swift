import Foundation
import Kernel
import Support
import Testing

@testable import Tables

@Suite("Signs that are no text") struct UnkeepableTests {
    @Test("a list with the character 0 or a heap of accents is refused, however far down they stand") func refused() throws {
        let beginning = "name,class\n" + String(repeating: "Белова,7Б\n", count: 500)
        for cell in ["a\0\u{301}", "а" + String(repeating: "\u{301}", count: 20_000)] {
            #expect(throws: FileRefused.self) { try TableFile(text: beginning + cell + ",7Б\n") }
            try expectEqual(NamedRows(text: beginning + cell + ",7Б\n").damage.map(\.line), [502])
            #expect(throws: FileRefused.self) {
                var builder = SheetBuilder(.page)
                try builder.add(cell)
            }
        }
    }
}
