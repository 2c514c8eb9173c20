import ArgumentParser
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Canteen

@Suite("Files of lists", .serialized, .database(CanteenService.migrations)) struct ListFilesTests {
    let canteen = CanteenOfTests()

    @Test("import-products refuses a file over the limit before it opens the database")
    func overLimit() async throws {
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).csv")
        defer { try? FileManager.default.removeItem(at: file) }
        try Data(("name;price\n" + String(repeating: "Булочка с маком и изюмом большая;35,00\n", count: 330_000)).utf8).write(to: file)
        let refused = await #expect(throws: FileRefused.self) { try await ImportProductsCommand.parse([file.path]).run() }
        #expect(refused?.isTooLarge == true)
    }

    @Test("A cyclic menu is read with Russian headings and in UTF-16; a missing column is named")
    func cycle() async throws {
        try await Counter.story(canteen) { counter in
            let cook = try await counter.reader(counter.canteen.cook, sections: ["menu"])
            let (path, form) = ("/canteen/kitchen/cycle", ["ration": "1-4 классы"])
            let text = "\u{feff}Меню на осень\nДень\tПриём пищи\tБлюдо\tЦена\n1\tОбед\tБорщ\t41,50\n2\tЗавтрак\tКаша\t20\n"
            let file = try #require(text.data(using: .utf16LittleEndian))
            #expect(try await cook.post(path, form, file: "list", named: "menu.txt", file).status == .seeOther)
            let lacking = try await cook.post(path, form, file: "list", named: "menu.csv", Data("День;Приём пищи\n1;Обед\n".utf8))
            #expect(lacking.status == .unprocessableContent && lacking.body.contains("«блюдо»"))
            let school = counter.canteen.school
            let cycle = try await counter.canteen.database.read { try CyclicMenu.of(school, in: $0) }
            #expect(cycle.days.mapValues { $0.flatMap(\.dishes).map(\.name) } == [1: ["Борщ"], 2: ["Каша"]])
            #expect(cycle.days[1]?.first?.price == Money(kopecks: 4_150))
        }
    }
}
