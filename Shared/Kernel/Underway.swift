/// What a task is working on, for the log of a process that traps in it.
public enum Underway {
    /// `GET /journal/children/{child}/diary`, `notifier.journal journal.mark.changed.v1`: a route or a kind of message, never a value.
    @TaskLocal public static var work: String?

    /// A piece of work within the one that is under way, if there is one.
    public static func within(_ piece: String) -> String { work.map { "\($0) > \(piece)" } ?? piece }
}
