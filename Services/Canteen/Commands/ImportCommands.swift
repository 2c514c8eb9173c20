import ArgumentParser
import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Service
import Tables

/// `canteen import-menu FILE`
struct ImportMenuCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-menu", abstract: "Bring in daily menus: ration,shift,date,meal,dish,yield_g,…,recipe_no,price_rub.")

    @OptionGroup var options: ServiceOptions
    @Argument(help: "The list.") var file: String
    @OptionGroup var school: SchoolOption
    @Option(help: "Days to add to every date.") var moveDays = 0

    func run() async throws {
        let table = try TitledMenu.rows(try TableFile.bytes(atPath: file), name: URL(filePath: file).lastPathComponent)
        let (school, days) = (school, moveDays)
        let (report, account) = try await withParts(of: CanteenService.self, options) { parts in
            let menu = ImportMenu(table, school: try await school.chosen(in: parts.database), movedBy: days)
            let outbox = parts.outbox
            return (try await parts.database.transaction { try menu.run(in: $0, outbox: outbox) }, menu.account)
        }
        print("\(report.days) days with \(report.dishes) dishes, \(report.unchangedDays) days as before, \(report.bad.count) bad lines")
        for line in account.lines { print(line) }
        try RefusedLines.report(report.bad.map { "line \($0.line): \($0.reason)" })
    }
}

/// `canteen import-products FILE`
struct ImportProductsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-products", abstract: "Bring in the buffet's price list: name,price,group,allergens.")

    @OptionGroup var options: ServiceOptions
    @Argument(help: "The list.") var file: String
    @OptionGroup var school: SchoolOption

    func run() async throws {
        let table = try NamedRows(contentsOfFile: file, as: MenuLists.products)
        let school = school
        let ((changed, bad), account) = try await withParts(of: CanteenService.self, options) { parts in
            let list = ImportProducts(table, school: try await school.chosen(in: parts.database))
            return (try await parts.database.transaction { try list.run(in: $0) }, list.account)
        }
        print("\(changed) products new or changed, \(bad.count) bad lines")
        for line in account.lines { print(line) }
        try RefusedLines.report(bad.map { "line \($0.line): \($0.reason)" })
    }
}

/// `canteen copy-menu --from SCHOOL --to SCHOOL …`
struct CopyMenuCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "copy-menu", abstract: "Copy products with their prices and the cyclic menu from one school to others.",
        discussion: "The parts are products and cycle. A school keeps what it has, unless --replace names the part.")

    @OptionGroup var options: ServiceOptions
    @OptionGroup var copying: CopyOptions

    func run() async throws {
        try await withParts(of: CanteenService.self, options) { try await copying.run($0.database, $0.outbox, read: MenuTemplate.read) }
    }
}
