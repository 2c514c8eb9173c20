import Events
import Kernel
import Postgres

/// Values that Identity's statements give in several columns, or as words.
extension DatabaseRow {
    /// A person's name. A statement with several people gives the columns of the others aliases.
    func name(_ surname: StaticString = "surname", _ given: StaticString = "given_name", _ patronymic: StaticString = "patronymic") throws
        -> PersonName
    {
        try PersonName(surname: self[surname], given: self[given], patronymic: self[patronymic, as: String?.self]).withoutDash
    }

    /// The name of a person whom a left join may not have found.
    func optionalName(
        _ surname: StaticString = "surname", _ given: StaticString = "given_name", _ patronymic: StaticString = "patronymic"
    ) throws -> PersonName? {
        try self[surname, as: String?.self] == nil ? nil : name(surname, given, patronymic)
    }

    func className(_ grade: StaticString = "grade", _ letter: StaticString = "letter") throws -> ClassName {
        try ClassName(grade: self[grade], letter: self[letter])
    }

    /// The name of a class that a left join may not have found.
    func optionalClassName(_ grade: StaticString = "grade", _ letter: StaticString = "letter") throws -> ClassName? {
        try self[grade, as: Int?.self] == nil ? nil : className(grade, letter)
    }

    /// The column `roles`, without those that this program does not know.
    func roles() throws -> [Role] { try self["roles", as: [String].self].compactMap(Role.init(rawValue:)) }

    /// The column `topics`, without those that this program does not know.
    func topics() throws -> [Topic] { try self["topics", as: [String].self].compactMap(Topic.init(rawValue:)) }

    /// The column `time_zone`.
    func zone() throws -> SchoolZone { try SchoolZone(self["time_zone", as: String.self]) ?? .moscow }
}
