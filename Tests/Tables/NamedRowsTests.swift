import Foundation
import Support
import Testing

@testable import Tables

@Suite("Rows by the names of columns") struct NamedRowsTests {
    private let products = TableKind("products", [.init("name", "товар", isRequired: true), .init("price", "цена", isRequired: true)])

    @Test("Quotes, commas in them, empty lines, a byte order mark and Windows line ends are read")
    func quoted() throws {
        let table = try NamedRows(
            text: "\u{feff}\"school\",name\r\n7,\"Школа \"\"Набережная\"\", корпус 2\"\r\n\r\n8,\"в две\nстроки\"\r\n9,конец")
        expectEqual(table.columns, ["school", "name"])
        expectEqual(table.rows.map { $0["name"] }, ["Школа \"Набережная\", корпус 2", "в две\nстроки", "конец"])
        expectEqual(table.rows.map(\.line), [2, 4, 6])
        #expect(table.damage.isEmpty)
    }

    @Test("The header says what separates cells, however many commas stand below it")
    func semicolon() throws {
        try expectEqual(
            NamedRows(text: "school;name\n7;Школа, корпус 2, этаж 3, зал\n").rows.first?["name"], "Школа, корпус 2, этаж 3, зал")
    }

    @Test("A row with another number of cells and an open quotation mark are named by their lines")
    func damage() throws {
        let table = try NamedRows(text: "name,price\nчай\nсок,35\nхлеб,2,3\n\"плов,90\nборщ,80\n")
        expectEqual(table.rows.map(\.line), [3])
        expectEqual(table.damage.map(\.line).sorted(), [2, 4, 5])
        expectEqual(table.damage.last?.reason, "3 fields where the header has 2")
    }

    @Test("A recognised list and its text as written give the same rows")
    func same() throws {
        let text = "Name,price,Group\n\"Чай, чёрный\",\"20\",\"два\nряда\"\n  сок ,35.50,\n"
        for table in [try NamedRows(text: text), try NamedRows(Data(text.utf8), name: "prices.csv", as: products)] {
            expect(table.columns == ["name", "price", "group"] && table.damage.isEmpty && table.refusal == nil)
            expectEqual(table.rows.map(\.line), [2, 4])
            expectEqual(
                table.rows.map { row in table.columns.map { row[$0] } }, [["Чай, чёрный", "20", "два\nряда"], ["сок", "35.50", ""]])
        }
    }

    @Test("A text that is no list of the kind reaches its importer as written, with the reason")
    func unrecognised() throws {
        let other = try NamedRows(Data("name,weight\nчай,200\n".utf8), name: "prices.csv", as: products)
        expect(other.columns == ["name", "weight"] && other.rows.map(\.line) == [2] && other.refusal != nil)
        let empty = try NamedRows(Data(), name: "prices.csv", as: products)
        expect(empty.columns.isEmpty && empty.rows.isEmpty && empty.damage.isEmpty)
        let control = try NamedRows(Data("name,price\nча\u{1f}й,20\n".utf8), name: "prices.csv", as: products)
        expectEqual(control.rows.map { $0["price"] }, ["20"])
    }

    @Test("Too many bytes or rows are refused, whether the header is known or not", arguments: ["name;price\n", "a;b\n"])
    func overLimit(header: String) {
        let heavy = header + String(repeating: "я", count: TableLimits.bytes / 2)
        let long = header + String(repeating: "a;1\n", count: TableLimits.rows + 1)
        for text in [heavy, long] {
            #expect(throws: TableLimits.tooLarge) { try NamedRows(Data(text.utf8), name: "prices.csv", as: products).rows.count }
        }
        #expect(throws: TableLimits.tooLarge) { try NamedRows(text: heavy).rows.count }
    }
}
