import Postgres

extension RosterContact {
    /// SQL for the contacts of the person `p` as the school's lists gave them, in fingerprint form.
    ///
    /// They may be stored with an account that was merged into `p`.
    static var listed: SQL {
        """
        (select t.roster_line from contact t
            where t.person_id = any(p.id || array(select id from person where merged_into = p.id)) and t.roster_line <> ''
            order by t.person_id <> p.id, t.person_id limit 1)
        """
    }
}
