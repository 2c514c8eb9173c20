import Events
import Foundation
import Kernel
import Lists
import Tables

/// What the files of a roster say, read and checked as far as that needs no database.
struct Roster: Sendable {
    /// A line with where it stands, so that what is found out later can still name it.
    struct Line<Content: Sendable>: Sendable {
        var content: Content
        let file: String
        let number: Int
        /// How the lines of its file are named.
        var rows = RowNames()

        var row: String { rows[number] }

        /// - Parameter text: with `%@` for each value; the catalogue has the Russian.
        func refused(_ text: String, _ values: String...) -> BadLine {
            BadLine(file: file, line: number, why: Sentence(text, all: values))
        }
    }

    private(set) var schools: [Line<SchoolLine>] = []
    var classes: [Line<ClassLine>] = []
    var pupils: [Line<PupilLine>] = []
    var guardians: [Line<GuardianLine>] = []
    var staff: [Line<StaffLine>] = []
    var contacts: [Line<SchoolContactLine>] = []
    private(set) var bad: [BadLine] = []
    /// What the files were taken for, and what of them was passed over.
    private(set) var tables: [Table] = []
    /// Whether a column could be read in two ways.
    private(set) var hasDoubts = false
    /// Whether it is a ZIP of OneRoster, whose groups Journal takes.
    private(set) var isOneRoster = false
    /// The pupils for whom a ZIP of OneRoster gives no class or no birth date.
    private(set) var gaps: [OneRosterPeople.Gap] = []
    /// The roles that the school has chosen for unknown posts, by `RoleTitle.key(of:)`.
    private(set) var posts: [String: Role] = [:]
    /// What was typed into the preview for the pupils' rows, by line.
    private(set) var typed: [Int: TypedCells] = [:]
    /// The names in which either end could be the surname.
    private(set) var nameQuestions: [NameColumn.Question] = []
    /// The answers to ``nameQuestions``.
    private var nameOrders: [String: WrittenName.Order] = [:]
    /// The lines in which several adults share a cell.
    private(set) var dividedLines: Set<Int> = []
    /// Whether it was read as ``RosterKind/classList``.
    private(set) var isClassList: Bool = false
    /// The latest day that it is anywhere, after which nobody was born.
    private let today = SchoolZone.moscow.day(of: Date()) + 1

    /// The file names of a roster in a folder; other files there belong to others.
    static let fileNames = ["school.csv", "classes.csv", "pupils.csv", "guardians.csv", "staff.csv", "contacts.csv"]

    /// Reads files and, of folders, the roster's files in them.
    ///
    /// - Throws: when a path does not exist, a folder has no roster in it, or a file cannot be read or is of no known kind.
    init(paths: [String]) throws {
        for path in paths {
            var isFolder: ObjCBool = false
            var files = [path]
            if FileManager.default.fileExists(atPath: path, isDirectory: &isFolder), isFolder.boolValue {
                guard FileManager.default.isExecutableFile(atPath: path) else {
                    throw RosterUnreadable(path: path, reason: "this user has no permission to open the folder")
                }
                files = Self.fileNames.map { path + "/" + $0 }.filter { FileManager.default.fileExists(atPath: $0) }
                guard !files.isEmpty else { throw RosterUnreadable(path: path, reason: "the folder has no roster files") }
            }
            for file in files {
                do {
                    try read(try TableFile(contentsOfFile: file))
                } catch let refused as FileRefused {
                    throw RosterUnreadable(path: file, reason: "\(refused)")
                }
            }
        }
    }

    /// Reads texts as if they were files; for tests.
    init(files: [(name: String, text: String)]) throws {
        for file in files {
            do throws(FileRefused) { try read(try TableFile(text: file.text, name: file.name)) } catch {
                throw RosterUnreadable(path: file.name, reason: "\(error)")
            }
        }
    }

    /// Reads one file that somebody has brought.
    ///
    /// - Parameters:
    ///   - kinds: what it may be.
    ///   - names: what its school calls the columns.
    ///   - posts: the roles that its school has chosen for unknown posts.
    /// - Throws: `FileRefused`.
    init(
        _ file: TableFile, as kinds: [RosterKind], names: ColumnNames = ColumnNames(), posts: [String: Role] = [:],
        typed: [Int: TypedCells] = [:], nameOrders: [String: WrittenName.Order] = [:]
    ) throws(FileRefused) {
        self.nameOrders = nameOrders
        self.posts = posts
        self.typed = typed
        let kind: TableKind = names.callsColumns(of: RosterKind.classList).ordering(names: nameOrders)
        // Names beside classes make no list of classes, however long their title is.
        let namesPupils: Bool = kinds.contains(.pupils) && FileColumns(of: file, as: kind)?.missing.isEmpty == true
        do throws(FileRefused) { try read(file, as: kinds.filter { $0 != .classes || !namesPupils }, names) } catch {
            guard kinds.contains(.pupils), !error.isTooLarge, let table = try? Table(file, as: [kind]) else {
                throw error
            }
            isClassList = true
            // Days or words under a strange title may be the birth dates, or make it another kind of list.
            let strange: [FileColumns.Column] =
                FileColumns(of: file, as: kind)?.columns.filter { $0.meaning == nil } ?? []
            hasDoubts = strange.flatMap(\.examples).contains {
                $0.contains(where: \.isLetter) || (try? WrittenDay($0)) != nil
            }
            read(table)
        }
    }

    /// Reads a ZIP of OneRoster for a school that knows some of its people already.
    init(_ zip: OneRoster, known: KnownPeople, today: Day, typed: [Int: TypedCells] = [:]) throws(FileRefused) {
        let people = OneRosterPeople(zip, known: known, today: today, typed: typed)
        self.typed = typed
        gaps = people.gaps
        (pupils, guardians, staff, bad) = (people.pupils, people.guardians, people.staff, people.bad)
        tables = [try people.table()]
        isOneRoster = true
    }

    private mutating func read(
        _ file: TableFile, as kinds: [RosterKind] = RosterKind.allCases, _ names: ColumnNames = ColumnNames()
    ) throws(FileRefused) {
        let orders: [String: WrittenName.Order] = nameOrders
        func kind(_ kind: RosterKind) -> TableKind { names.callsColumns(of: kind.table).ordering(names: orders) }
        guard kinds.contains(.families), let columns = FamilyColumns(file, names: names) else {
            // Lists of staff have birth dates and addresses too, and may then fill more of the pupils' columns.
            let ofPupils: FileColumns? = FileColumns(of: file, as: kind(.pupils))
            let isOfStaff: Bool =
                kinds.contains(.staff) && ofPupils?.columns.contains { $0.meaning == "class" } != true
                && FileColumns(of: file, as: kind(.staff))?.missing.isEmpty == true
            return read(
                try Table(file, as: kinds.filter { $0 != .families && ($0 != .pupils || !isOfStaff) }.map(kind)))
        }
        var table = try Table(file, as: [columns.kind.ordering(names: orders)])
        if typed.isEmpty, columns.isOfParentsOnly(table), let parents = try? Table(file, as: [kind(.guardians)]) {
            return read(parents)
        }
        for sentence in columns.doubts + columns.guesses { table.account.guess(sentence) }
        if !columns.doubts.isEmpty { hasDoubts = true }
        read(table)
    }

    /// Lines that were found out later to be none: whom they meant has not left by them.
    mutating func refuse(_ lines: [BadLine]) { bad += lines }

    private mutating func read(_ table: Table) {
        guard let kind = RosterKind(rawValue: table.kind.name) else { return }
        let file = table.name
        let (today, before) = (today, (pupils: pupils.count, guardians: guardians.count, staff: staff.count))
        var accounted = table
        var divided: [String: Set<Int>] = [:]
        nameQuestions += table.nameQuestions
        if !table.doubts.isEmpty { hasDoubts = true }
        bad += table.damage.map { BadLine(file: file, line: $0.line, why: $0.why) }
        switch kind {
        case .schools: schools += lines(table, { [try SchoolLine($0)] }, key: \.code)
        case .classes: classes += lines(table, { [try ClassLine($0)] }) { "\($0.school) \($0.name)" }
        case .pupils:
            pupils += lines(table, { [typed] in [try PupilLine($0, today: today, typed: typed[$0.line])] }, key: \.key)
        case .guardians:
            guardians += lines(table, { [try GuardianLine($0)] }, key: \.key)
            accounted.account.noteColumnsOfChildren(in: table)
        case .families:
            let rows = FamilyRows(table, today: today, typed: typed, nameOrders: nameOrders)
            divided = rows.divided
            dividedLines.formUnion(divided.values.joined())
            nameQuestions += rows.nameQuestions
            (pupils, guardians, bad) = (pupils + rows.pupils, guardians + rows.guardians, bad + rows.bad)
            accounted.account.add(rows.account)
        case .staff:
            staff += lines(table, { [posts] in try StaffLine.read($0, mapped: posts) }) {
                "\($0.person.number)\($0.person.number.isEmpty ? $0.person.name.full : "") \($0.role.rawValue) \($0.className?.description ?? "") \($0.subject)"
            }
        case .contacts: contacts += lines(table, { [try SchoolContactLine($0)] }) { $0.school + $0.contact.question + $0.contact.name }
        }
        if let place = table.places["pupil_number"], table.header[place].folded.contains("идентификатор") {
            for index in pupils[before.pupils...].indices { pupils[index].content.hasIdentifier = true }
            for index in guardians[before.guardians...].indices { guardians[index].content.hasIdentifier = true }
        }
        accounted.account.noteFurtherPhones(in: table, beside: guardians[before.guardians...], divided: divided)
        accounted.account.notePast(of: pupils[before.pupils...], in: table)
        let (children, adults) = (pupils[before.pupils...].map(\.content), guardians[before.guardians...].map(\.content))
        accounted.account.noteGenders(of: children.map(\.person) + adults.map(\.person) + staff[before.staff...].map(\.content.person))
        accounted.account.noteOddities(children, adults, today: today)
        tables.append(accounted)
        if !adults.isEmpty { guardians = agreeing(guardians, \.school, \.person, \.contact) }
        if kind == .staff { staff = Self.alikeAtAllSchools(agreeing(staff, \.school, \.person, \.contact)) }
        refusePupilsOfTwoSchools()
    }

    /// Lines by the codes of their schools, in the order of the files.
    static func bySchool<Content>(_ lines: [Line<Content>], _ school: (Content) -> String) -> [(code: String, lines: [Line<Content>])] {
        var groups = Dictionary(grouping: lines) { school($0.content) }
        return lines.map { school($0.content) }.compactMap { code in groups.removeValue(forKey: code).map { (code, $0) } }
    }

    /// One child in the lists of two schools would move there and back with every import.
    private mutating func refusePupilsOfTwoSchools() {
        var first: [String: Line<PupilLine>] = [:]
        var kept: [Line<PupilLine>] = []
        for line in pupils {
            let pupil = line.content
            let key = "\(pupil.person.number)|\(pupil.person.name.listed)|\(pupil.birthDate)"
            if let other = first[key], other.content.school != pupil.school {
                bad.append(line.refused("the same as line %@: %@", other.row, pupil.key))
            } else {
                first[key] = line
                kept.append(line)
            }
        }
        pupils = kept
    }

    /// Somebody who works at two schools has one room and one contact: lines that differ would change him with every import.
    private static func alikeAtAllSchools(_ lines: [Line<StaffLine>]) -> [Line<StaffLine>] {
        func key(_ line: StaffLine) -> String { "\(line.person.number)|\(line.person.fingerprint)" }
        let all = Dictionary(grouping: lines.map(\.content).filter { !$0.person.number.isEmpty }, by: key)
        return lines.map { line in
            var line = line
            guard let same = all[key(line.content)], same.contains(where: { $0.school != line.content.school }) else { return line }
            for other in same.reversed() {
                guard let together = line.content.contact.joined(with: other.contact) else { continue }
                (line.content.contact, line.content.room) = (together, other.room)
            }
            return line
        }
    }

    /// The good lines of a table; the others, and those that say again what an earlier line said, become bad ones.
    private mutating func lines<Content>(
        _ table: Table, _ read: (Table.Row) throws -> [Content], key: (Content) -> String
    ) -> [Line<Content>] {
        let names = RowNames(table)
        var seen: [[String]: Int] = [:]
        var good: [Line<Content>] = []
        for row in table.rows {
            do {
                let contents = try read(row)
                for content in contents {
                    if let first = seen[[row["school"], key(content)]] { throw LineRefused("the same as line %@: %@", names[first], key(content)) }
                }
                for content in contents {
                    seen[[row["school"], key(content)]] = row.line
                    good.append(Line(content: content, file: table.name, number: row.line, rows: names))
                }
            } catch {
                bad.append(BadLine(error, in: row, of: table))
            }
        }
        return good
    }

    /// Of lines about one person, those that call him as his first line does. A cell that is empty contradicts nothing: what only a later
    /// line says counts for all.
    private mutating func agreeing<Content>(
        _ all: [Line<Content>], _ school: KeyPath<Content, String>, _ person: KeyPath<Content, RosterPerson>,
        _ contact: WritableKeyPath<Content, RosterContact>
    ) -> [Line<Content>] {
        var first: [[String]: Int] = [:]
        var agreeing: [Line<Content>] = []
        for line in all {
            let number = line.content[keyPath: person].number
            let key = [line.content[keyPath: school], number]
            // Without a number nobody says that two lines mean one person.
            guard !number.isEmpty, let place = first[key] else {
                first[key] = agreeing.count
                agreeing.append(line)
                continue
            }
            let known = agreeing[place].content
            let together = known[keyPath: contact].joined(with: line.content[keyPath: contact])
            guard let together, known[keyPath: person].fingerprint == line.content[keyPath: person].fingerprint else {
                bad.append(line.refused("number %@ has another name or contact on line %@", number, agreeing[place].row))
                continue
            }
            agreeing[place].content[keyPath: contact] = together
            agreeing.append(line)
        }
        return agreeing
    }
}

/// A file that cannot be read as part of a roster at all.
struct RosterUnreadable: Error, CustomStringConvertible {
    let path: String
    let reason: String
    var description: String { "\(path): \(reason)" }
}
