import Foundation
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import Ledger

/// A small sample of every list, saved again in all the forms in which people, Windows and spreadsheets save it.
@Suite("Forms of lists") struct ListFormsTests {
    /// What became of a file.
    private enum Verdict: Equatable {
        /// What the clean file says.
        case same
        /// Not taken, or not all of it, and whoever brought it is told why.
        case refused(String)
        /// Something else than the clean file says, without a word.
        case misread(String)

        var sign: String {
            switch self {
            case .same: "✓"
            case .refused: "?"
            case .misread: "✗"
            }
        }
    }

    /// What an importer has made of files.
    private struct Made: Error {
        var there: [String] = []
        var refused: [String] = []
    }

    private struct Line {
        let list: String
        let verdicts: [String: Verdict]
    }

    /// In this form spreadsheets have dropped zeros: whom its numbers mean is known where the clean list was brought before.
    private static let lostZeros = "18"
    /// The form that has the titles of schools, and every cell as text.
    private static let allText = "14"

    /// Brings files in one after another and takes it all back.
    private func made(_ list: FormedList, of paths: [URL], in database: Database) async throws -> Made {
        var files: [TableFile] = []
        for path in paths {
            do {
                files.append(try await TableFile.read(try Data(contentsOf: path), name: path.lastPathComponent))
            } catch let refused as FileRefused {
                return Made(refused: [refused.description])
            }
        }
        return try await made(list, from: files, in: database)
    }

    private func made(_ list: FormedList, from files: [TableFile], in database: Database) async throws -> Made {
        do {
            return try await database.transaction { tx -> Made in
                var made = Made()
                for file in files { made.refused = try list.take(file, tx) }
                for query in list.state { made.there += try tx.rows(query, as: String.self) }
                throw made
            }
        } catch let made as Made {
            return made
        } catch let refused as FileRefused {
            return Made(refused: [refused.description])
        }
    }

    private func line(of list: FormedList, in folder: URL, _ database: Database) async throws -> Line {
        let files = try FileManager.default.contentsOfDirectory(at: folder.appending(path: list.name), includingPropertiesForKeys: nil)
            .sorted { $0.lastPathComponent < $1.lastPathComponent }
        let first = try #require(files.first)
        let before = try await made(list, of: [], in: database)
        let clean = try await made(list, of: [first], in: database)
        expect(clean.refused == [] && clean.there != before.there, "\(list.name): \(clean)")
        var verdicts: [String: Verdict] = [:]
        for file in files {
            let form = String(file.lastPathComponent.prefix(2))
            let made = try await made(list, of: form == Self.lostZeros ? [first, file] : [file], in: database)
            let more = Set(made.there).subtracting(clean.there).subtracting(before.there)
            if made.refused.isEmpty, made.there == clean.there {
                verdicts[form] = .same
            } else if !made.refused.isEmpty, made.refused.allSatisfy({ $0.count > 10 }), more.isEmpty {
                verdicts[form] = .refused(made.refused.joined(separator: "; "))
            } else {
                let less = Set(clean.there).subtracting(made.there)
                verdicts[form] = .misread("there is \(more.sorted()), and not \(less.sorted()); said was \(made.refused)")
            }
        }
        let texts: URL = try #require(files.first { $0.lastPathComponent.hasPrefix(Self.allText) })
        try await checkOtherShapes(of: list, sample: texts, database)
        return Line(list: list.name, verdicts: verdicts)
    }

    /// Adds each kind of row that is no data to a sample, empties each cell of a row, and saves it as DOCX.
    private func checkOtherShapes(of list: FormedList, sample: URL, _ database: Database) async throws {
        let sheet: Sheet = try #require(try TableFile(contentsOfFile: sample.path).grids().first)
        let seed: Int = list.name.utf8.reduce(0) { $0 + Int($1) }
        let misread: [String] = try await OtherShapes.misread(sheet.rows.map(\.cells), seed: seed) { data, name in
            let file = try TableFile(data, name: name)
            let made: Made = try await made(list, from: [file], in: database)
            return OtherShapes.Outcome(stored: made.there, refused: made.refused, said: (try? list.account(of: file)) ?? [])
        }
        expectEqual(misread, [], "\(list.name)")
    }

    private func lines(
        _ migrations: [Migrations], in folder: URL, _ lists: @Sendable (Database) async throws -> [FormedList]
    ) async throws -> [Line] {
        try await TestDatabase.with(migrations) { service in
            var lines: [Line] = []
            for list in try await lists(service.database) { lines.append(try await line(of: list, in: folder, service.database)) }
            return lines
        }
    }

    @Test("Whatever form a list was saved in, it is understood as the clean one, or refused with the reason; the table of both is printed")
    func everyForm() async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "forms-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let script = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "save_lists.py").path
        let (end, said) = try await ChildProcess.outcome(try TestServers.python, [script, folder.path])
        expectEqual(end, .exited(0), "\(said)")

        let school = FormedSchool()
        let names = try FileManager.default.contentsOfDirectory(atPath: folder.appending(path: "pupils").path).sorted()
        let clean = folder.appending(path: "pupils/\(try #require(names.first))")
        let pupils = try await TableFile.read(try Data(contentsOf: clean), name: "pupils.csv")
        var lines = try await lines(IdentityService.migrations, in: folder) { try await school.identity($0, pupils: pupils) }
        lines += try await self.lines(CanteenService.migrations, in: folder) { try await school.canteen($0) }
        lines += try await self.lines(AccessService.migrations, in: folder) { try await school.access($0) }
        lines += try await self.lines(JournalService.migrations, in: folder) { try await school.journal($0) }
        lines += try await self.lines(LedgerService.migrations, in: folder) { try await school.ledger($0) }
        let saved = try FileManager.default.contentsOfDirectory(atPath: folder.path)
        expectEqual(Set(lines.map(\.list)), Set(saved), "a list has no importer here, or an importer no list")

        print(Self.table(lines, forms: names))
        for line in lines {
            for (form, verdict) in line.verdicts.sorted(by: { $0.key < $1.key }) {
                if case .misread(let what) = verdict { Issue.record("\(line.list), form \(form): \(what)") }
            }
        }
    }

    /// A row for each list, a column for each form; below it what the forms are and why something was refused.
    private static func table(_ lines: [Line], forms: [String]) -> String {
        let numbers = forms.map { String($0.prefix(2)) }
        func row(_ name: String, _ cells: [String]) -> String {
            name.padding(toLength: 16, withPad: " ", startingAt: 0) + cells.map { $0.count < 2 ? " \($0)" : $0 }.joined(separator: " ")
        }
        var text = ["✓ as the clean file · ? refused with the reason · ✗ misread · – cannot be saved so", row("", numbers)]
        text += lines.map { line in row(line.list, numbers.map { line.verdicts[$0]?.sign ?? "–" }) }
        text += forms
        for line in lines {
            for (form, verdict) in line.verdicts.sorted(by: { $0.key < $1.key }) {
                if case .refused(let why) = verdict { text.append("\(line.list), \(form): \(why)") }
            }
        }
        return text.joined(separator: "\n")
    }
}
