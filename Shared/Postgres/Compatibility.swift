import Kernel

/// The declaration that older programs work on a schema with a migration or a living text that they do not have.
///
/// It is a line of the SQL file, `-- compatible with 1.1.0`, which names the oldest such release. The schema remembers it for the
/// programs that never see the file.
enum Compatibility {
    private static let declaration: TextPattern = TextPattern(#"\n-- compatible with ([0-9]{1,6}\.[0-9]{1,6}\.[0-9]{1,6})\n"#)

    /// Returns the release that a file names; nil if the file declares nothing.
    static func oldestRelease(declaredIn text: String) -> String? {
        declaration.matches(in: "\n" + text).first.map { String($0[1]) }
    }

    /// Returns whether a declaration covers the program of a release. Without a declaration or a release, it does not.
    static func admits(_ release: String?, oldest: String?) -> Bool {
        guard let own = numbers(of: release), let least = numbers(of: oldest) else { return false }
        return !own.lexicographicallyPrecedes(least)
    }

    private static func numbers(of version: String?) -> [Int]? {
        let numbers: [Int] = (version ?? "").split(separator: ".").compactMap { Int($0) }
        return numbers.count == 3 ? numbers : nil
    }

    /// Adds the column for declarations to the tables of a schema that was made without it.
    ///
    /// Call it in a transaction of its own: the readiness checks of running programs wait for its locks.
    static func addMissingColumns(in transaction: borrowing Transaction) throws {
        try transaction.setStatementTimeout(nil)
        try transaction.script(
            """
            do $$ declare known regclass; begin
                foreach known in array array[to_regclass('migration'), to_regclass('living_text')] loop
                    if known is not null and not exists (select from pg_attribute where attrelid = known and attname = 'compatible_with')
                    then execute format('alter table %s add column if not exists compatible_with text', known); end if;
                end loop;
            end $$
            """)
    }
}
