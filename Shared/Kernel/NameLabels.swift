public import Foundation

/// What the people of one list are called in it: by surname and given name, and namesakes by what tells them apart.
///
/// Namesakes get their patronymics. Where these are the same too, they get their classes, and within one class a
/// number: «Агеев Иван Ильич (2)». Birthdays and account numbers are never added, since not every reader may see them.
public struct NameLabels: Sendable {
    public struct Person: Sendable {
        let id: UUID
        let name: PersonName
        let className: ClassName?

        /// - Parameter className: nil for an adult, and in a list of one class.
        public init(_ id: UUID, _ name: PersonName, className: ClassName? = nil) {
            self.id = id
            self.name = name
            self.className = className
        }
    }

    private var distinctions: [UUID: String] = [:]

    /// Computes the labels for a list of people, in which a person may occur more than once.
    public init(_ people: [Person]) {
        var met: Set<UUID> = []
        let named = people.filter { !$0.name.surname.isEmpty && met.insert($0.id).inserted }
        let byName = Dictionary(grouping: named) { NameOrder(text: $0.name.listed) }
        for namesakes in byName.values where namesakes.count > 1 {
            for alike in Dictionary(grouping: namesakes, by: { NameOrder($0.name) }).values {
                for person in alike { distinctions[person.id] = Self.distinction(of: person, among: alike) }
            }
        }
    }

    /// Returns the text after a person's given name that tells him from namesakes; nil if he has none.
    public func distinction(of id: UUID) -> String? { distinctions[id] }

    /// Returns «Агеев Иван», or «Агеев Иван Романович» where the list has a namesake.
    public func label(of id: UUID, _ name: PersonName) -> String { name.listed(with: distinctions[id]) }

    /// - Parameter alike: everybody with this full name, the person included.
    private static func distinction(of person: Person, among alike: [Person]) -> String? {
        let classmates = alike.filter { $0.className == person.className }
        var notes: [String] = []
        if classmates.count < alike.count, let className = person.className { notes.append(className.compact) }
        if classmates.count > 1 { notes.append("\(classmates.count { $0.id <= person.id })") }
        let note = notes.isEmpty ? nil : "(\(notes.joined(separator: ", ")))"
        let words = [person.name.patronymic, note].compactMap(\.self)
        return words.isEmpty ? nil : words.joined(separator: " ")
    }
}

extension PersonName {
    /// Returns surname and given name, followed by a distinction that ``NameLabels`` has given.
    public func listed(with distinction: String?) -> String { distinction.map { "\(listed) \($0)" } ?? listed }
}
